import { isLocked } from '../../kernel/locks';
import { weakMemoize } from '../../kernel/memoize';
import type { Runtime } from '../../kernel/runtime';
import { accountsOf } from '../../views/account/accounts';
import type { MachineBar } from '../../views/account/lanes/lane-view';
import { withSbd } from '../../views/account/lanes/sbd';
import { timerBars, type WaitSample } from '../../views/account/lanes/timers';
import { endOf } from '../../views/account/span';
import { mechanismOf } from '../../views/mechanism';
import { sbdOf } from '../../views/sbd';
import type { Millis } from '../../world/time';
import type { World } from '../../world/world';
import type { Engine } from '../engine';
import type { BranchName } from '../view';
import type { TimelineBranch } from './branch';

/** A timer can begin or end between two snapshots. So moments are rebuilt this long after each, and at twice that, and so on. */
const FIRST_SAMPLE_MS = 250;
/** An outage may last for hours, but its timers run in the first minutes. */
const READ_MS_MAX = 600_000;

/** The waits don't depend on the machines' views, which are costly. */
const sampleOf = (world: World): WaitSample => ({
  now: world.now,
  waits: withSbd(mechanismOf(world, {}).waits, sbdOf(world)),
});

/** By snapshot and by the time since it. */
const knownSamples = weakMemoize((_snapshot: World) => new Map<Millis, WaitSample>());

async function samplesFrom(snapshot: World, until: Millis, branch: TimelineBranch, runtime: Runtime) {
  const known = knownSamples(snapshot);
  const samples: WaitSample[] = [];

  for (let offset = 0; snapshot.now + offset < until; offset = 2 * offset || FIRST_SAMPLE_MS) {
    const sample = known.get(offset) ?? sampleOf(await branch.at(snapshot.now + offset, runtime));
    known.set(offset, sample);
    samples.push(sample);
  }

  return samples;
}

/** Only the snapshots during a fault are read, since a branch keeps thousands. */
async function timersOn(branch: TimelineBranch, last: World, runtime: Runtime): Promise<MachineBar[]> {
  const accounts = accountsOf(last, branch.leadingTo(last));
  const snapshots = [...branch.leadingTo(last)].reverse();
  const samples: WaitSample[] = [];

  for (const [at, snapshot] of snapshots.entries()) {
    const { now } = snapshot;
    const isRead = accounts.some(
      (account) => account.from <= now && now <= Math.min(endOf(account), account.from + READ_MS_MAX),
    );
    if (isRead) samples.push(...(await samplesFrom(snapshot, (snapshots[at + 1] ?? last).now, branch, runtime)));
    else samples.push({ now, waits: [] });
  }

  return timerBars([...samples, sampleOf(last)]);
}

/** The timers that ran on each branch. An attempt that withholds anything gets none, as a timer may betray its fault. */
export async function branchTimers({
  world,
  simulation,
  timeline,
}: Pick<Engine, 'world' | 'simulation' | 'timeline'>): Promise<Record<BranchName, readonly MachineBar[]>> {
  if (isLocked(world, 'faults') || isLocked(world, 'causes') || isLocked(world, 'why'))
    return { present: [], other: [] };

  const { branch, other } = timeline;
  return {
    present: await timersOn(branch, world, simulation.runtime),
    other: other ? await timersOn(other.branch, other.world, simulation.runtime) : [],
  };
}
