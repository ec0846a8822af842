import { entryOf } from '../../kernel/records';
import { Simulation } from '../../simulation/simulation';
import type { World } from '../../world/world';
import type { Line } from './erratum';

const CONDITION_LIMIT_MS = 30_000;

/** Conditions run in a fork, so the student's machines never notice them. */
export async function allSucceed(conditions: readonly Line[], world: World): Promise<boolean> {
  if (conditions.length === 0) return true;
  const fork = Simulation.ofFork(world).writingThrough();
  for (const { machine, command } of conditions) {
    if (entryOf(fork.world.machines, machine)?.power !== 'running') return false;
    if ((await fork.command(machine, command, { limit: CONDITION_LIMIT_MS })).status !== 0) return false;
  }
  return true;
}
