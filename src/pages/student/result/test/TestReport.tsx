import { lazy, Suspense } from 'react';
import type { LabView } from '../../../../engine/view';
import { TEST_HINTS } from '../../../../lab/grading/hint';
import { useMessages, useTranslate } from '../../../messages';
import { usePolicy } from '../../../shared/state/policy';
import { type Session, useSession } from '../../../shared/state/session';
import { cancelExam } from '../../lab/exam';
import { labMessages } from '../../lab/messages';
import { Fold } from '../Fold';
import { resultMessages } from '../messages';
import { isReplayable } from './replayable';
import { FailedTrials, PassedTrials } from './TrialList';

const Causes = lazy(() => import('../cause/Causes'));
const DowntimeCard = lazy(() => import('../../finale/DowntimeCard'));
const PlayingNote = lazy(() => import('../../finale/PlayingNote'));
const FaultsBesideExam = lazy(async () => ({ default: (await import('../../faults/ActiveFaults')).FaultsBesideExam }));

interface Props {
  readonly lab: LabView;
  readonly test: NonNullable<Session['exam']>;
  readonly startsAtOnce: boolean;
  readonly countsAsHint: boolean;
}

/** The test's part of a result. The trials that a card explains are folded under it. */
export function TestReport({ lab, test, ...help }: Props) {
  const { offersCauses } = usePolicy();
  const t = useMessages(resultMessages);
  const translate = useTranslate();
  // During playback the view has the test's own faults.
  const isBroken = useSession(({ view }) => view.playback === null && view.repairs.length > 0);

  if (test.state === 'running') return <Progress test={test} />;
  if (test.state === 'failed')
    return (
      <p className="exam-failed" role="alert">
        {test.message}
      </p>
    );

  const { passed, faults } = test.result;
  const failed = faults.filter(({ verdict }) => verdict !== 'passed');
  const explained = failed.filter(({ id }) => lab.hints.some(({ trials }) => trials?.includes(id)));
  const watched = explained.find(isReplayable)?.id;

  return (
    <>
      <Suspense>{passed ? <DowntimeCard trials={faults} /> : isBroken && <FaultsBesideExam />}</Suspense>
      {explained[0] && <p className="goal-reason">{t.failedTest(translate(explained[0].title))}</p>}
      <Suspense>
        {failed.length > 0 && offersCauses && <Causes lab={lab} subject={TEST_HINTS} trial={watched} {...help} />}
      </Suspense>
      {explained.length > 0 && (
        <Fold title={t.explainedTests(explained.length)}>
          <FailedTrials trials={explained} />
        </Fold>
      )}
      <FailedTrials trials={failed.filter((trial) => !explained.includes(trial))} />
      <PassedTrials trials={faults.filter((trial) => !failed.includes(trial))} areAll={failed.length === 0} />
    </>
  );
}

function Progress({ test: { done, of, tried } }: { test: Extract<Props['test'], { state: 'running' }> }) {
  const t = useMessages(resultMessages);
  const { testExplained } = useMessages(labMessages);
  const translate = useTranslate();
  const isPlaying = useSession(({ view }) => view.playback?.finale !== undefined);

  if (isPlaying)
    return (
      <Suspense>
        <PlayingNote />
      </Suspense>
    );

  return (
    <>
      <progress value={of === 0 ? undefined : done} max={of || undefined} aria-label={t.testing} />
      <p>
        {of > 0 && t.examRunning(done, of)} {testExplained}
      </p>
      {tried && <p className="goal-reason">{t.examTried(translate(tried))}</p>}
      <button type="button" className="button" onClick={cancelExam}>
        {t.cancelExam}
      </button>
    </>
  );
}
