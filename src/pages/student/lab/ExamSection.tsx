import { lazy, Suspense, useEffect, useRef } from 'react';
import type { ExamResult } from '../../../engine/ports';
import { scoreOf } from '../../../lab/grading/score';
import { useMessages } from '../../messages';
import { act } from '../../shared/state/actions';
import { useSession } from '../../shared/state/session';
import { labMessages } from './messages';

const TrialList = lazy(() => import('./TrialList'));
const FaultsBeforeExam = lazy(async () => ({ default: (await import('../faults/ActiveFaults')).FaultsBeforeExam }));

/**
 * Runs the exam, which injects faults into copies of the cluster, and shows its result. `lastResult` is the one saved
 * in this world.
 */
export function ExamSection({ lastResult }: { lastResult: ExamResult | null }) {
  const t = useMessages(labMessages);
  const trials = useSession((session) => session.view.lab?.trials);
  const running = useSession((session) => session.exam);
  const exam = running ?? (lastResult && { state: 'done', result: lastResult });
  const isBroken = useSession((session) => session.view.repairs.length > 0);
  const isRunning = exam?.state === 'running';
  const resultBox = useRef<HTMLDivElement>(null);
  const previousState = useRef(exam?.state);

  useEffect(() => {
    // Scroll to the result only when an exam has just finished, not for one restored after a reload.
    if (previousState.current === 'running' && !isRunning) resultBox.current?.scrollIntoView({ block: 'nearest' });
    previousState.current = exam?.state;
  }, [isRunning, exam?.state]);

  return (
    <section className="exam" aria-labelledby="exam-title">
      <h2 id="exam-title">{t.exam}</h2>
      <p className="exam-text">{t.examExplained}</p>
      {trials && trials.length > 0 && <p className="exam-text">{t.examCounts(scoreOf([], [], trials).of)}</p>}
      <button type="button" className="button primary" disabled={isRunning} onClick={act.exam}>
        {t.runExam}
      </button>
      <div
        ref={resultBox}
        role="status"
        className="exam-result"
        data-exam={exam?.state === 'done' ? (exam.result.passed ? 'passed' : 'failed') : exam?.state}
      >
        {isRunning && (
          <>
            <progress
              value={exam.of === 0 ? undefined : exam.done}
              max={exam.of === 0 ? undefined : exam.of}
              aria-label={t.exam}
            />
            {exam.of > 0 && <p>{t.examRunning(exam.done, exam.of)}</p>}
          </>
        )}
        {exam?.state === 'failed' && <p className="exam-failed">{exam.message}</p>}
        {exam?.state === 'done' && (
          <>
            <p className={exam.result.passed ? 'exam-passed' : 'exam-failed'}>
              {exam.result.passed ? t.examPassed : exam.result.faults.length > 0 ? t.examFailed : t.examEarly}
            </p>
            {isBroken && !exam.result.passed && (
              <Suspense>
                <FaultsBeforeExam />
              </Suspense>
            )}
          </>
        )}
        {/* Loaded while the exam runs, or the result would be scrolled to before it has its height. */}
        <Suspense>{exam && <TrialList trials={exam.state === 'done' ? exam.result.faults : []} />}</Suspense>
      </div>
    </section>
  );
}
