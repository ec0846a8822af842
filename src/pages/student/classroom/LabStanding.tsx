import { useMemo } from 'react';
import type { LabView } from '../../../engine/view';
import { entryOf } from '../../../kernel/records';
import { awaitsGrading } from '../../../lab/grading/display';
import { improves, scaledTo } from '../../../lab/grading/grade';
import { scoreOf } from '../../../lab/grading/score';
import { useMessages } from '../../messages';
import { showError } from '../../shared/state/actions';
import { prepareWorld } from '../../shared/state/entry';
import { useSession } from '../../shared/state/session';
import { isChecking, isScoreKnown, standingVerdicts } from '../lab/goal-state';
import { updateOf } from '../syllabus/lab-update';
import { useSyllabus } from '../syllabus/state';
import { gradeMessages } from './grade-messages';
import { bestSoFar, isFixed, resultIdOf, useGrade } from './grades';
import styles from './lab-standing.module.css';

function useIsOutdated(lab: string): boolean {
  const { syllabus } = useSyllabus();
  return useMemo(() => updateOf(syllabus, lab) !== null, [syllabus, lab]);
}

/** After a regrade, what a lab says of its completion holds only in the course's version. */
export function RegradedOutcome({ lab, text }: { lab: string; text: string }) {
  const t = useMessages(gradeMessages);
  return useIsOutdated(lab) ? t.withdrawn : text;
}

async function chooseWork(takesRival: boolean): Promise<void> {
  const { askPortfolio } = await import('../portfolio/work');
  await prepareWorld(() => askPortfolio('chooseWork', takesRival), 'stored');
}

/** What counts in the open lab, and the choice between two lines of work in it. */
export default function LabStanding({ lab }: { lab: LabView }) {
  const t = useMessages(gradeMessages);
  const hasRival = useSession(({ view }) => entryOf(view.marks, lab.id)?.rival !== undefined);
  return (
    <>
      {hasRival && (
        <p className={styles.standing}>
          <b role="alert">{t.rival}</b>
          <button type="button" className="button" onClick={() => void chooseWork(false).catch(showError)}>
            {t.keepOwn}
          </button>
          <button type="button" className="button" onClick={() => void chooseWork(true).catch(showError)}>
            {t.takeRival}
          </button>
        </p>
      )}
      {!isChecking(lab) && !awaitsGrading(lab) && <GradeLine lab={lab} />}
      <WithheldPoints lab={lab} />
    </>
  );
}

/** Explains a score that a lab's `trialPenalty` has lowered. */
function WithheldPoints({ lab }: { lab: LabView }) {
  const t = useMessages(gradeMessages);
  const failed = (lab.trials ?? []).filter(({ id }) =>
    lab.exam?.faults.some((result) => result.id === id && result.verdict !== 'passed'),
  );
  const percent = Math.max(0, ...failed.map(({ penalty = 0 }) => penalty));

  return percent > 0 && <p className={styles.standing}>{t.withheld(percent)}</p>;
}

function GradeLine({ lab }: { lab: LabView }) {
  const t = useMessages(gradeMessages);
  const id = resultIdOf(lab.id);
  const grade = useGrade(lab.id);
  const marks = useSession(({ view }) => view.marks);
  const isOutdated = useIsOutdated(lab.id);

  const verdicts = standingVerdicts(lab);
  const now = scoreOf(lab.goals, verdicts, lab.trials, lab.exam, lab.passMark);
  const counted = grade ?? bestSoFar(marks, id);
  if (!counted || (!grade && !(isScoreKnown(lab) && improves(counted, now)))) return null;

  const parts = [
    grade ? t.grade(grade) : t.best(scaledTo(counted, now.of)),
    counted.passed && t.complete,
    grade?.regrade && t.regraded,
    grade?.change && t.change(grade.change),
  ];
  const isUntested = Boolean(lab.trials?.length) && !lab.exam && scoreOf(lab.goals, verdicts).passed;
  const hasUnticked = lab.ticks?.some(({ kind }) => kind === 'early');
  const remarks = [isOutdated && t.outdated, isUntested && t.untested, hasUnticked && t.unticked]
    .filter(Boolean)
    .join(', ');
  return (
    <p className={styles.standing} title={grade && isFixed(grade) ? t.fixed : t.rule} data-grade>
      <b>{parts.filter(Boolean).join(' · ')}</b>{' '}
      {isScoreKnown(lab) && <span>{remarks ? `${t.now(now)} (${remarks})` : t.now(now)}</span>}
      {grade?.earned && <span> {t.earned(grade.earned)}</span>}
    </p>
  );
}
