import { weakMemoize } from '../../kernel/memoize';
import { isLocked } from '../../simulation/locks';
import { accountsOf } from '../../views/account/accounts';
import type { MachineBar } from '../../views/account/lanes/lane-view';
import { timerBars, type WaitSample } from '../../views/account/lanes/timers';
import { endOf } from '../../views/account/span';
import { mechanismOf } from '../../views/mechanism';
import type { World } from '../../world/world';
import type { Engine } from '../engine';
import type { BranchName } from '../view';
import type { TimelineBranch } from './branch';

/** The waits don't depend on the machines' views, which are costly. */
const sampleOf = weakMemoize((world: World): WaitSample => ({ now: world.now, waits: mechanismOf(world, {}).waits }));

/** Only the worlds during a fault are read, since a branch keeps thousands. */
function timersOn(branch: TimelineBranch, last: World): MachineBar[] {
  const accounts = accountsOf(last, branch.leadingTo(last));
  const isRead = ({ now }: World) => accounts.some((account) => account.from <= now && now <= endOf(account));
  const earlier = [...branch.leadingTo(last)].reverse();

  return timerBars([
    ...earlier.map((world) => (isRead(world) ? sampleOf(world) : { now: world.now, waits: [] })),
    sampleOf(last),
  ]);
}

/** The timers that ran on each branch. An attempt that withholds anything gets none, as a timer may betray its fault. */
export function branchTimers({
  world,
  timeline: { branch, other },
}: Engine): Record<BranchName, readonly MachineBar[]> {
  if (isLocked(world, 'faults') || isLocked(world, 'causes') || isLocked(world, 'why'))
    return { present: [], other: [] };

  return { present: timersOn(branch, world), other: other ? timersOn(other.branch, other.world) : [] };
}
