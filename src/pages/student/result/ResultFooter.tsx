import { lazy, Suspense } from 'react';
import type { TaskKey } from '../../../drills/tasks/key';
import { useMessages } from '../../messages';
import { BUTTONS } from '../lab/buttons';
import { TestButton } from '../lab/LabActions';
import { showText } from '../lab/result-view';
import { NextStep } from '../next/NextStep';
import { GoOnSlot } from '../stepped/slots';
import { useIsPassedPart, usePart } from '../stepped/use-part';
import { resultMessages } from './messages';
import type { MainAction } from './outcome';

interface Props {
  readonly action: MainAction;
  /** The learner may move on. */
  readonly isClosed: boolean;
  readonly isRefused: boolean;
  readonly task?: TaskKey['tasks'][number];
}

// A lab's result needs none of the code that opens tasks.
const FailedTaskActions = lazy(() => import('./FailedTaskActions'));

/** A result's main button. */
export function ResultFooter({ action, isClosed, isRefused, task }: Props) {
  const t = useMessages(resultMessages);
  const part = usePart();
  const hasPassed = useIsPassedPart();

  if (hasPassed && action !== 'next')
    return (
      <footer className="lab-footer">
        <div className="lab-actions">
          <GoOnSlot />
          {action === 'back' && (
            <button type="button" className={BUTTONS.quiet} onClick={showText}>
              {t.back}
            </button>
          )}
          {(action === 'test' || isRefused) && <TestButton look="quiet" />}
        </div>
      </footer>
    );

  return (
    <footer className="lab-footer">
      {action === 'back' && (
        <div className="lab-actions">
          <button type="button" className={BUTTONS.main} onClick={showText}>
            {t.back}
          </button>
          {isRefused && <TestButton look="quiet" />}
        </div>
      )}
      {action === 'test' && <TestButton look="main" />}
      <Suspense>{action === 'reopen' && <FailedTaskActions task={task} />}</Suspense>
      {action === 'next' && isClosed && !part && <NextStep isAfterResult />}
      {action === 'next' && isClosed && part && (
        <div className="lab-actions">
          <GoOnSlot />
        </div>
      )}
    </footer>
  );
}
