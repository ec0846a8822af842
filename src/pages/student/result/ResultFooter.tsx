import type { LabView } from '../../../engine/view';
import { useMessages } from '../../messages';
import { showError } from '../../shared/state/actions';
import { usePolicy } from '../../shared/state/policy';
import { BUTTONS, TestButton } from '../lab/LabActions';
import { showText } from '../lab/result-view';
import { NextStep } from '../next/NextStep';
import { resultMessages } from './messages';
import type { Outcome } from './outcome';

interface Props {
  readonly lab: LabView;
  readonly outcome: Outcome;
  /** The learner may move on. */
  readonly isClosed: boolean;
  /** The test was asked for too early, so the text is where the work goes on. */
  readonly isUnfinished: boolean;
}

// A lab's result needs none of the code that opens tasks.
const reopenTask = async () => (await import('../tasks/task-hint')).reopenTask();

/** A result's main button: another try after a failure, and otherwise the next step. */
export function ResultFooter({ lab, outcome: { test, verdict, isComplete }, isClosed, isUnfinished }: Props) {
  const t = useMessages(resultMessages);
  const { kind } = usePolicy();
  if (test?.state === 'running') return null;

  if (isUnfinished)
    return (
      <footer className="lab-footer">
        <div className="lab-actions">
          <button type="button" className={BUTTONS.main} onClick={showText}>
            {t.back}
          </button>
          <TestButton look="quiet" />
        </div>
      </footer>
    );

  const isTestDue = !isClosed || verdict === 'outdated' || (verdict === 'failed' && !lab.isDrill);

  return (
    <footer className="lab-footer">
      {isTestDue && !lab.isOver && !lab.without?.exam && <TestButton look="main" />}
      {kind === 'task' && !isComplete && (
        <button type="button" className={BUTTONS.main} onClick={() => void reopenTask().catch(showError)}>
          {t.undoGrading}
        </button>
      )}
      {isClosed && <NextStep isAfterResult />}
    </footer>
  );
}
