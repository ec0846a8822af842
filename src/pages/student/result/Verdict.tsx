import type { LabView } from '../../../engine/view';
import { hasScoreCard } from '../../../lab/grading/display';
import { scoreOf, topicScores } from '../../../lab/grading/score';
import { useMessages, useTranslate } from '../../messages';
import { PendingWorkNote } from '../lab/PendingWorkNote';
import { Fold } from './Fold';
import { resultMessages } from './messages';
import { countedVerdicts, type Outcome } from './outcome';

/** The head of a result: whether the work has passed, and its points. */
export function Verdict({ lab, outcome: { verdict, test, isRefused } }: { lab: LabView; outcome: Outcome }) {
  const t = useMessages(resultMessages);
  const translate = useTranslate();
  const verdicts = countedVerdicts(lab, isRefused);
  const { points, of } = scoreOf(lab.goals, verdicts, lab.trials, lab.exam);
  const topics = topicScores(lab, verdicts);
  const hasPassedTest = test?.state === 'done' && test.result.passed;

  const notes = [
    verdict === 'outdated' ? t.examOutdated(hasPassedTest) : hasPassedTest && t.examPassed,
    isRefused && t.examEarly,
    lab.gradeAfterRestart && t.restarted,
    lab.passMark !== undefined && t.passMark(lab.passMark),
  ];

  return (
    <>
      <div className="score-total" role="status">
        {verdict && <h2 className={`exam-${verdict}`}>{t.verdicts[verdict]}</h2>}
        {test?.state === 'running' && <h2>{t.testing}</h2>}
        {(verdict || hasScoreCard(lab)) && of > 0 && <span>{t.points(points, of)}</span>}
        <p className="goal-reason">{notes.filter(Boolean).join(' ')}</p>
      </div>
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
