/** An outage depends on when the next monitor is due, and on the fence delay that is drawn. Both are tried. */
import { seedRandom } from '../../kernel/random';
import type { Millis } from '../../world/time';
import type { World } from '../../world/world';
import { clustersOf } from '../facts/clusters';
import { primitivesIn } from '../facts/primitives';
import { resourceOf } from '../judge/kills';
import { forkOf } from './baseline';
import type { Fork } from './fork';
import { playScenario } from './play';
import type { Scenario } from './scenarios';

/** From the start of a monitor: a fault that it still sees, and one that it just misses. */
const OFFSETS_MS = [-100, 300];
const SEEDS = [1, 2, 3, 4, 5, 6];
/** Their monitors report a lost link through an attribute, without failing. */
const LINK_MONITORS = ['ping', 'pingd', 'ethmonitor'];

/** The scenario once more for each phase and draw that can change its outages. */
export async function otherPhases(fork: Fork, scenario: Scenario): Promise<Fork[]> {
  const { baseline, observer, expected } = fork;
  if (!expected.some((service) => observer.stateOf(service).isUp && observer.outageMs(service) > 0)) return [];
  const worlds = redrawn(fork);
  const due = decidingMonitor(fork, scenario);
  for (const time of due === undefined ? [] : OFFSETS_MS.map((offset) => due + offset)) {
    if (time <= baseline.world.now) continue;
    const sandbox = forkOf(baseline.world);
    await sandbox.runtime.run(time);
    worlds.push(sandbox.world);
  }
  const forks: Fork[] = [];
  for (const world of worlds) {
    const play = await playScenario({ ...baseline, world }, scenario);
    if (!play.skip) forks.push(play.fork);
  }
  return forks;
}

/** When the monitor that noticed the fault was first due. */
function decidingMonitor({ baseline, observer }: Fork, { faults: [fault] }: Scenario): Millis | undefined {
  const failure = observer.entries.find(
    ({ kind, facts }) => kind === 'resource.failed' && facts.operation === 'monitor',
  );
  const watcher = baseline.topology.primitives.find(({ type }) => LINK_MONITORS.includes(type));
  const [machine, resource] =
    fault?.kind === 'uplink' && watcher
      ? [fault.machine, watcher.id]
      : [failure?.machine, failure && resourceOf(failure)];
  if (!resource) return undefined;
  const due = baseline.world.queue.find(({ type, payload }) => {
    const monitor = payload as { machine: string; key: string };
    return (
      type === 'pacemaker.recurring' && monitor.machine === machine && monitor.key.startsWith(`${resource}_monitor`)
    );
  });
  // A monitor that is not in the queue is running.
  return due?.time ?? baseline.world.now;
}

function redrawn({ baseline: { world }, observer }: Fork): World[] {
  const isDrawn =
    observer.entries.some(({ kind }) => kind === 'pacemaker.fencing') &&
    clustersOf(world).some(({ cib }) => primitivesIn(cib).some(({ parameters }) => parameters.pcmk_delay_max));
  return isDrawn ? SEEDS.map((seed) => ({ ...world, random: seedRandom(seed) })) : [];
}
