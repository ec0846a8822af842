import { lazy, Suspense } from 'react';
import type { LabView } from '../../../../engine/view';
import { TEST_HINTS } from '../../../../lab/grading/hint';
import { useMessages } from '../../../messages';
import { usePolicy } from '../../../shared/state/policy';
import { type Session, useSession } from '../../../shared/state/session';
import { cancelExam } from '../../lab/exam';
import { labMessages } from '../../lab/messages';
import { resultMessages } from '../messages';
import { Findings } from './Findings';
import { SettlingNote } from './SettlingNote';

const Causes = lazy(() => import('../cause/Causes'));
const FaultsBesideExam = lazy(async () => ({ default: (await import('../../faults/ActiveFaults')).FaultsBesideExam }));

interface Props {
  readonly lab: LabView;
  readonly test: NonNullable<Session['exam']>;
  readonly opensAtOnce: boolean;
  readonly startsAtOnce: boolean;
  readonly countsAsHint: boolean;
}

/** What follows a test's tiles: its progress, or the way to its findings. */
export function TestReport({ lab, test, opensAtOnce, ...help }: Props) {
  const { offersCauses } = usePolicy();
  // During playback the view has the test's own faults.
  const isBroken = useSession(({ view }) => view.playback === null && view.repairs.length > 0);

  if (test.state === 'running') return <Progress hasTiles={test.tiles.length > 0} isSettling={test.isSettling} />;
  if (test.state === 'failed')
    return (
      <p className="exam-failed" role="alert">
        {test.message}
      </p>
    );

  const { passed, faults } = test.result;
  const failed = faults.filter(({ verdict }) => verdict !== 'passed');
  const explained = failed.filter(({ id }) => lab.hints.some(({ trials }) => trials?.includes(id)));
  const watched = explained.find(({ watchedMs, evidence }) => watchedMs > 0 || evidence?.done.length)?.id;

  return (
    <>
      <Suspense>{!passed && isBroken && <FaultsBesideExam />}</Suspense>
      <div className="result-links">
        <Findings lab={lab} result={test.result} opensAtOnce={opensAtOnce}>
          <Suspense>
            {failed.length > 0 && offersCauses && <Causes lab={lab} subject={TEST_HINTS} trial={watched} {...help} />}
          </Suspense>
        </Findings>
      </div>
    </>
  );
}

function Progress({ hasTiles, isSettling }: { hasTiles: boolean; isSettling?: boolean }) {
  const t = useMessages(resultMessages);
  const { testExplained } = useMessages(labMessages);

  return (
    <>
      <progress aria-label={t.testing} />
      <SettlingNote />
      {!hasTiles && <p>{testExplained}</p>}
      {/* By then the result is stored, and there is nothing left to cancel. */}
      {!isSettling && (
        <button type="button" className="button" onClick={cancelExam}>
          {t.cancelExam}
        </button>
      )}
    </>
  );
}
