import { resourcesOf } from '../../views/resources';
import type { Millis } from '../../world/time';
import type { Engine } from '../engine';
import { Projector } from '../feeds/projector';
import type { ClusterSnapshot } from '../protocol';
import type { BranchName } from '../view';

/**
 * The cluster's state at a time on either branch, or at the branch's end if that is earlier. Doesn't change the
 * display.
 */
export async function snapshotAt(engine: Engine, name: BranchName, time: Millis | null): Promise<ClusterSnapshot> {
  const { timeline, simulation } = engine;
  const { branch, world: end } = (name === 'other' && timeline.other) || {
    branch: timeline.branch,
    world: engine.world,
  };
  const world = time === null || time >= end.now ? end : await branch.at(time, simulation.runtime);
  const machines = new Projector(() => {}).machines(world);
  return { time: world.now, machines, resources: resourcesOf(world, machines).resources };
}
