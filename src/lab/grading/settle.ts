import { Sandbox } from '../../simulation/scripts/sandbox';
import type { World } from '../../world/world';
import type { Lab } from '../format/model';
import { isUnsettled, newlyReached } from './goals';
import { recordReached } from './reached';
import { isRestarted, restarted } from './restart';

/** The longest that a world is run to let it settle. */
const SETTLE_MS = 120_000;
const POLL_MS = 5_000;

/** Runs a copy of the world until no goal is unsettled or the time limit is reached, or restarts it if the lab says so. */
export async function settle(lab: Lab, world: World): Promise<World> {
  if (lab.gradeAfterRestart) return isRestarted(world) || world.lab?.handedIn ? world : restarted(world);
  const simulation = new Sandbox(world);
  const deadline = world.now + SETTLE_MS;
  while (simulation.world.now < deadline) {
    await latchGoals(lab, simulation);
    if (!(await isUnsettled(lab, simulation.world))) break;
    await simulation.runtime.run(simulation.world.now + POLL_MS);
  }
  return simulation.world;
}

/** Records the latched goals that are met now. */
export async function latchGoals(lab: Lab, simulation: Sandbox): Promise<void> {
  const reached = await newlyReached(lab, simulation.world);
  if (reached.length > 0) simulation.runtime.transact((world) => recordReached(world, lab.id, reached));
}
