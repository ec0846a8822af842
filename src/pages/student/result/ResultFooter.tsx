import { useMessages } from '../../messages';
import { showError } from '../../shared/state/actions';
import { BUTTONS, TestButton } from '../lab/LabActions';
import { showText } from '../lab/result-view';
import { NextStep } from '../next/NextStep';
import { resultMessages } from './messages';
import type { MainAction } from './outcome';

interface Props {
  readonly action: MainAction;
  /** The learner may move on. */
  readonly isClosed: boolean;
  readonly isRefused: boolean;
}

// A lab's result needs none of the code that opens tasks.
const reopenTask = async () => (await import('../tasks/task-hint')).reopenTask();

/** A result's main button. */
export function ResultFooter({ action, isClosed, isRefused }: Props) {
  const t = useMessages(resultMessages);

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
      {action === 'reopen' && (
        <button type="button" className={BUTTONS.main} onClick={() => void reopenTask().catch(showError)}>
          {t.undoGrading}
        </button>
      )}
      {action === 'next' && isClosed && <NextStep isAfterResult />}
    </footer>
  );
}
