import type { World } from '../../world/world';
import type { Lab } from '../format/model';
import { judge, newlyReached } from './goals';
import { noteReached } from './reached';
import { Sandbox } from './sandbox';

/** Simulated time that a world is given to come to rest. */
const SETTLE_MS = 120_000;
const LOOK_EVERY_MS = 5_000;

/** What a world comes to by itself: a copy once no goal is unsettled any more, or time is up. */
export async function settled(lab: Lab, world: World): Promise<World> {
  const simulation = new Sandbox(world);
  const deadline = world.now + SETTLE_MS;
  while (simulation.world.now < deadline) {
    await noteMoment(lab, simulation);
    const verdicts = await judge(lab, simulation.world);
    if (!verdicts.some((verdict) => verdict.verdict === 'unsettled')) break;
    await simulation.runtime.run(simulation.world.now + LOOK_EVERY_MS);
  }
  return simulation.world;
}

/** Notes goals that stay met once reached, if they are met now. */
export async function noteMoment(lab: Lab, simulation: Sandbox): Promise<void> {
  const reached = await newlyReached(lab, simulation.world);
  if (reached.length > 0) simulation.runtime.transact((world) => noteReached(world, lab.id, reached));
}
