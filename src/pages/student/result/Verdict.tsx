import type { LabView } from '../../../engine/view';
import { hasScoreCard } from '../../../lab/grading/display';
import { fullPointsReason } from '../../../lab/grading/full-points';
import { scoreOf, topicScores } from '../../../lab/grading/score';
import { useMessages, useTranslate } from '../../messages';
import { gradeMessages } from '../classroom/grade-messages';
import { useGrade } from '../classroom/grades';
import { isScoreKnown, standingVerdicts } from '../lab/goal-state';
import { PendingWorkNote } from '../lab/PendingWorkNote';
import { Fold } from './Fold';
import { resultMessages } from './messages';
import { countedVerdicts, type Outcome } from './outcome';

interface Props {
  readonly lab: LabView;
  readonly outcome: Outcome;
}

/** The grade that the instructor gave finished work in place of its score. */
function useChangedGrade({ id, isOver }: LabView) {
  const grade = useGrade(id);
  return isOver && grade?.change && !grade.change.isUndone ? grade : undefined;
}

const MARKS = {
  passed: 'M4.8 8.2l2.3 2.4 4.2-4.8',
  hinted: 'M4.8 8.2l2.3 2.4 4.2-4.8',
  failed: 'M5.5 5.5l5 5m0-5l-5 5',
  outdated: 'M8 4.6V8l2.4 1.6',
};

/** The head of a result: whether the work has passed, and its points. */
export function Verdict({ lab, outcome }: Props) {
  const t = useMessages(resultMessages);
  const translate = useTranslate();
  const changed = useChangedGrade(lab);

  const verdict = changed ? (changed.passed ? 'passed' : 'failed') : outcome.verdict;
  const { points, of } = changed ?? scoreOf(lab.goals, countedVerdicts(lab, outcome.isRefused), lab.trials, lab.exam);
  const open = scoreOf(lab.goals, standingVerdicts(lab)).passed ? 'test' : 'goal';
  // After a reload, the test's result is there before the goals are graded.
  const isKnown = changed !== undefined || isScoreKnown(lab);
  // A changed grade comes with the instructor's own reason.
  const reason = !changed && isKnown && fullPointsReason({ points, of, passed: verdict !== 'failed' }, open);
  const undecided = outcome.test?.state === 'running' ? t.testing : t.undecided;

  return (
    <div className="score-total" role="status">
      {verdict && (
        <svg className={`exam-${verdict}`} viewBox="0 0 16 16" aria-hidden="true">
          <circle cx="8" cy="8" r="8" />
          <path d={MARKS[verdict]} />
        </svg>
      )}
      <div>
        <h2>{verdict ? t.verdicts[verdict] : undecided}</h2>
        {isKnown && (verdict || hasScoreCard(lab)) && of > 0 && <span>{t.points(points, of)}</span>}
        {reason && <p>{translate(reason)}</p>}
      </div>
    </div>
  );
}

/** The test waits for the goals in a copy, so it may be refused before the page knows which one is open. */
const hasUnmetGoal = ({ goals, verdicts }: LabView): boolean =>
  goals.some(
    ({ id, level }) => level === 'required' && verdicts.some(({ goal, verdict }) => goal === id && verdict === 'unmet'),
  );

/** How the verdict and the points came about. */
export function VerdictNotes({ lab, outcome: { verdict, test, isRefused } }: Props) {
  const t = useMessages(resultMessages);
  const gradeText = useMessages(gradeMessages);
  const translate = useTranslate();
  const change = useChangedGrade(lab)?.change;

  const verdicts = countedVerdicts(lab, isRefused);
  const { points, of } = scoreOf(lab.goals, verdicts, lab.trials, lab.exam);
  const topics = isScoreKnown(lab) ? topicScores(lab, verdicts) : [];
  const hasPassedTest = test?.state === 'done' && test.result.passed;
  const hasTried = test?.state === 'done' && test.result.unscored !== undefined;

  const notes = [
    change && t.withoutChange(points, of),
    verdict === 'outdated' ? t.examOutdated(hasPassedTest) : hasPassedTest && lab.isDrill && t.examPassed,
    isRefused && verdict === 'outdated' && t.earlierTiles,
    isRefused && (hasTried ? t.unscored : t.examEarly),
    isRefused && !hasUnmetGoal(lab) && t.stillGrading,
    lab.gradeAfterRestart && t.restarted,
    lab.passMark !== undefined && t.passMark(lab.passMark),
  ];

  return (
    <>
      {change && <p>{gradeText.change(change)}</p>}
      <p className="result-notes">{notes.filter(Boolean).join(' ')}</p>
      {test?.state === 'done' && <PendingWorkNote work={test.result.untested} heading="untested" />}
      {topics.length > 0 && (
        <Fold title={t.topics}>
          {topics.map((topic) => (
            <p key={topic.id} data-topic={topic.id}>
              {translate(topic.title)}: {t.points(topic.points, topic.of)}
            </p>
          ))}
        </Fold>
      )}
    </>
  );
}
