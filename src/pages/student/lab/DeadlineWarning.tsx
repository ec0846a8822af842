import { timeLeft } from '../../../lab/grading/display';
import { useSession } from '../../shared/state/session';
import { useSitting } from '../classroom/sittings/state';
import { UngradedWork } from './UngradedWork';

const WARNING_MS = 300_000;

function isDeadlineNear(): boolean {
  const { open } = useSitting.getState();
  const { lab, clock, policy } = useSession.getState().view;
  if (policy.timekeeper === 'server') return open?.phase === 'running' && open.secondsLeft * 1000 <= WARNING_MS;
  if (lab?.deadline === undefined || lab.isOver) return false;

  return timeLeft(lab.deadline, clock.now, lab.endsAt && lab.endsAt - Date.now()) <= WARNING_MS;
}

/** In the last minutes, names the work that the deadline would cut off. */
export default function DeadlineWarning() {
  return <UngradedWork isDue={isDeadlineNear} />;
}
