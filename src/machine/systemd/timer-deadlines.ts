// When a timer is due, from systemd.timer(5) and the recorded transcript outcomes.txt.
import type { Machine } from '../../world/machine';
import type { UnitState } from '../../world/unit';
import type { World } from '../../world/world';
import { systemdSpan } from '../duration';
import { machineZone } from '../localtime';
import { readQuantity } from '../quantity';
import type { UnitDefinition } from '../unitfile';
import { parseCalendar } from './calendar';

/** The time of something that has not happened. Any span after it has not come either. */
const NEVER = Number.NEGATIVE_INFINITY;

export const isInactive = (state: UnitState | undefined) =>
  state === undefined || state.active === 'inactive' || state.active === 'failed';

/** Returns the deadlines that a timer has not yet served, in world time. Those in the past are overdue. */
export function openDeadlines(
  world: World,
  machine: Machine,
  definition: UnitDefinition,
  { since, timer }: UnitState,
  service: UnitState | undefined,
): number[] {
  const fired = (timer?.last ?? NEVER) - world.epoch;
  // A persistent timer remembers a run from before its activation, which only counts for the calendar.
  const served = fired >= since ? fired : NEVER;
  const started = Math.max(served, service?.starts.at(-1) ?? service?.activeSince ?? NEVER);
  const stopped = service && isInactive(service) && started > NEVER ? Math.max(started, service.since) : NEVER;

  const spanAfter = (origin: number) => (text: string) => origin + (readQuantity(text, systemdSpan) ?? NEVER);
  const deadlineBy = {
    OnActiveSec: spanAfter(since),
    OnBootSec: spanAfter(machine.bootedAt),
    OnStartupSec: spanAfter(machine.bootedAt),
    OnUnitActiveSec: spanAfter(started),
    OnUnitInactiveSec: spanAfter(stopped),
    OnCalendar: (text: string) =>
      (parseCalendar(text)?.nextAfter(timer?.last ?? world.epoch + since, machineZone(machine)) ?? NEVER) - world.epoch,
  };

  return Object.entries(deadlineBy)
    .flatMap(([setting, deadline]) => definition.all('Timer', setting).map(deadline))
    .filter((deadline) => Number.isFinite(deadline) && deadline > served);
}
