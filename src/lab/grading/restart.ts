import { worldFacts } from '../../analysis/facts/world-facts';
import { injectFault } from '../../faults/inject';
import type { Pause } from '../../kernel/runtime';
import { Sandbox } from '../../simulation/scripts/sandbox';
import type { World } from '../../world/world';
import { unwatched } from './invariants';

/** Lets the cluster act on the last command, and cached writes reach their disks. */
const FLUSH_MS = 35_000;
const DARK_MS = 5_000;
/** A cluster is also idle before it has formed, so it gets this long in any case. */
const BOOT_MS_MIN = 120_000;
const BOOT_MS_MAX = 420_000;
const STEP_MS = 10_000;

/** Each restarted world, with the last one before its power was cut. */
const restartedWorlds = new WeakMap<World, World>();

/** Whether a world was returned by `restarted`. */
export const isRestarted = (world: World): boolean => restartedWorlds.has(world);

export const beforeRestart = (world: World): World | undefined => restartedWorlds.get(world);

/**
 * A copy of a world after all its guests were powered off and on, and its clusters have come to rest. An orderly shutdown could
 * hang on a resource that doesn't stop. `pause` is awaited now and then. Throws MistakeError if the machines do too much work.
 */
export async function restarted(world: World, pause?: Pause): Promise<World> {
  const sandbox = new Sandbox(unwatched({ ...world, lab: world.lab && { ...world.lab, deadline: undefined } }));
  const guests = Object.values(world.machines).filter(({ kind }) => kind !== 'hypervisor');
  const power = (action: 'off' | 'on') =>
    sandbox.runtime.transact((draft) => {
      for (const { name } of guests) injectFault(draft, { kind: 'power', machine: name, action });
    });
  await sandbox.wait(FLUSH_MS);
  const before = sandbox.world;
  power('off');
  await sandbox.wait(DARK_MS);
  power('on');
  const isBusy = () => {
    const { idle, machines } = worldFacts(sandbox.world);
    return !idle || Object.values(machines).some(({ booting }) => booting);
  };
  for (let waited = 0; waited < BOOT_MS_MIN || (waited < BOOT_MS_MAX && isBusy()); waited += STEP_MS) {
    await sandbox.wait(STEP_MS);
    await pause?.();
  }
  restartedWorlds.set(sandbox.world, before);
  return sandbox.world;
}
