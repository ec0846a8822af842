import type { LabView } from '../../../engine/view';
import type { Obstacle } from '../../../lab/steps/enter';
import type { Part } from '../../../lab/steps/outline';
import { activityStore } from '../../shared/state/activity';
import { useSession } from '../../shared/state/session';
import { verdictOn } from '../lab/goal-state';

interface Refusal {
  readonly to: Part;
  readonly obstacles: readonly Obstacle[];
  /** The student has typed a command since, which may have removed an obstacle that only another attempt checks. */
  readonly isOutdated?: boolean;
}

/** Why the latest attempt to go on was refused. */
export const useRefusal = activityStore<{ refusal?: Refusal }>(() => ({}));

export const closeRefusal = (): void => useRefusal.setState({ refusal: undefined });

function verdictOf({ goal: text }: Obstacle, lab: LabView | null) {
  const goal = lab?.goals.find((each) => each.text.en === text.en);
  return lab && goal ? verdictOn(goal, lab) : undefined;
}

/** Only a change counts, since the page's verdict may be older than the refusal. */
function withNewVerdict(obstacle: Obstacle, before: LabView | null, now: LabView | null): Obstacle[] {
  const earlier = verdictOf(obstacle, before);
  const latest = verdictOf(obstacle, now);
  if (!latest || latest.isChecking) return [obstacle];
  if (latest.verdict === 'met') return earlier?.verdict === 'met' ? [obstacle] : [];

  return [{ ...obstacle, reason: latest.reason }];
}

// The slides' goals are graded all the time, so the refusal follows them, and ends with the last.
useSession.subscribe(({ view, history }, before) => {
  const { refusal } = useRefusal.getState();
  if (!refusal) return;

  if (refusal.obstacles.some(({ kind }) => kind !== 'unfinished')) {
    const latestCommand = (entries: typeof history) => entries.findLast(({ kind }) => kind === 'command.typed');
    if (history !== before.history && latestCommand(history) !== latestCommand(before.history))
      useRefusal.setState({ refusal: { ...refusal, isOutdated: true } });
  } else if (view.lab !== before.view.lab) {
    const obstacles = refusal.obstacles.flatMap((obstacle) => withNewVerdict(obstacle, before.view.lab, view.lab));
    useRefusal.setState({ refusal: obstacles.length > 0 ? { ...refusal, obstacles } : undefined });
  }
});
