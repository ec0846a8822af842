import { worldFacts } from '../../analysis/facts/world-facts';
import { weakMemoize } from '../../kernel/memoize';
import type { Pause } from '../../kernel/runtime';
import { Sandbox } from '../../simulation/scripts/sandbox';
import type { World } from '../../world/world';
import type { ActionFile } from '../format/schema';
import { performAction } from './actions';
import type { Failure } from './failure';
import { withMachines } from './machine-references';
import { restorePrograms } from './packaged-programs';
import { seenByCommand } from './quoted-command';
import { beforeRestart } from './restart';

interface Outcome {
  readonly world: World;
  /** A command failed, so the copy isn't in the state that was to be checked. */
  readonly failure?: Failure;
}

const REJOIN_MS = 120_000;
const STEP_MS = 10_000;

function isUnderWay(world: World): boolean {
  const { idle, machines } = worldFacts(world);
  return (
    !idle ||
    Object.values(machines).some(({ booting, cluster }) => booting || cluster.online.length < cluster.nodes.length)
  );
}

/** What a restarted world was before. A node that the student has just rebooted or fenced gets the time to rejoin. */
export const asHandedIn = weakMemoize(async (world: World): Promise<World> => {
  const before = beforeRestart(world);
  if (!before) return world;

  const sandbox = new Sandbox(before);
  while (isUnderWay(sandbox.world) && sandbox.world.now < before.now + REJOIN_MS) await sandbox.wait(STEP_MS);
  return sandbox.world;
});

/** Checks often begin with the same actions, which are then performed once. */
const outcomesOf = weakMemoize((_world: World) => new Map<string, Outcome>());

/** A copy of the world after the actions of a check's `after`. Throws MistakeError. */
export async function afterActions(world: World, actions: readonly ActionFile[], pause?: Pause): Promise<Outcome> {
  let outcome: Outcome = { world };

  for (const action of withMachines(actions, world)) {
    const known = outcomesOf(outcome.world);
    const key = JSON.stringify(action);
    outcome = known.get(key) ?? (await afterAction(outcome.world, action));
    known.set(key, outcome);

    if (outcome.failure) break;
    await pause?.();
  }
  return outcome;
}

async function afterAction(world: World, action: ActionFile): Promise<Outcome> {
  const sandbox = new Sandbox(world);
  if ('run' in action) restorePrograms(sandbox, action.run.command);

  const result = await performAction(sandbox, action);
  if (!('run' in action) || result?.status === 0) return { world: sandbox.world };

  return { world: sandbox.world, failure: { reason: seenByCommand(action.run.machine, action.run.command, result) } };
}
