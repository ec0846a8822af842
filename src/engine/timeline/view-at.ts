import type { Millis } from '../../world/time';
import type { Engine } from '../engine';
import type { Glance } from '../protocol';
import { Projector } from '../views/projector';
import { resourcesOf } from '../views/resources';
import type { BranchName } from '../views/view';

/** How the cluster stood at a moment of either course, or at its end where that is earlier. What the page shows stays. */
export async function glanceAt(engine: Engine, name: BranchName, time: Millis | null): Promise<Glance> {
  const { timeline, simulation } = engine;
  const { branch, world: end } = (name === 'other' && timeline.other) || {
    branch: timeline.branch,
    world: engine.world,
  };
  const world = time === null || time >= end.now ? end : await branch.at(time, simulation.runtime);
  const machines = new Projector(() => {}).machines(world);
  return { time: world.now, machines, resources: resourcesOf(world, machines).resources };
}
