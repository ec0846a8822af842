import type { TaskKey } from '../../../drills/tasks/key';
import { useMessages } from '../../messages';
import { showError } from '../../shared/state/actions';
import { useSession } from '../../shared/state/session';
import { BUTTONS } from '../lab/buttons';
import { isRedrawOf } from '../next/repetition';
import { takeStep } from '../next/take-step';
import { useStep } from '../next/use-step';
import { useRecord } from '../skills/use-record';
import { openNewTask } from '../tasks/open-task';
import { reopenTask } from '../tasks/task-hint';
import { resultMessages } from './messages';

/** The two ways on from a failed task. Another draw is the main one where the path asks for it. */
export default function FailedTaskActions({ task }: { task?: TaskKey['tasks'][number] }) {
  const t = useMessages(resultMessages);
  const lab = useSession(({ view }) => view.labId);
  const step = useStep(useRecord());
  const retry = step && isRedrawOf(step, lab) ? step.target : undefined;

  const redraw = { label: t.redraw, run: () => (retry ? takeStep(retry, true) : openNewTask(task ?? {})) };
  const goBack = { label: t.backToWork, run: reopenTask };
  const [main, other] = retry ? [redraw, goBack] : [goBack, redraw];

  return (
    <>
      <p className="result-help-note">{t.goingOnCounts}</p>
      <div className="lab-actions">
        <button type="button" className={BUTTONS.main} onClick={() => void main.run().catch(showError)}>
          {main.label}
        </button>
        <button type="button" className={BUTTONS.quiet} onClick={() => void other.run().catch(showError)}>
          {other.label}
        </button>
      </div>
    </>
  );
}
