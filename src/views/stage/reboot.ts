import { isIdle } from '../../analysis/facts/clusters';
import { entryOf } from '../../kernel/records';
import type { Pause } from '../../kernel/runtime';
import { requestShutdown } from '../../machine/power';
import { Sandbox } from '../../simulation/scripts/sandbox';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';

const STEP_MS = 5_000;
/** How long a reboot or a recovery may take before the copy is shown as it is. */
const PATIENCE_MS = 420_000;
/** A cluster is also idle before it has formed, and an initiator tries to log in for two minutes. */
const SETTLE_MS = 150_000;

/**
 * A copy of a world after `reboot` on one machine, or with null on all running guests at once. Throws MistakeError if
 * the machines do too much work.
 */
export async function rebootedCopy(world: World, machine: string | null, pause?: Pause): Promise<World> {
  const sandbox = new Sandbox({ ...world, lab: undefined });
  sandbox.runtime.pause = pause;

  const chosen = Object.values(world.machines).filter(
    ({ name, kind, power }) => power === 'running' && (machine === null ? kind === 'guest' : name === machine),
  );
  await reboot(sandbox, chosen);

  await sandbox.wait(SETTLE_MS);
  await waitUntil(sandbox, () => isIdle(sandbox.world));
  return sandbox.world;
}

async function waitUntil(sandbox: Sandbox, isDone: () => boolean): Promise<void> {
  for (let waited = 0; waited < PATIENCE_MS && !isDone(); waited += STEP_MS) await sandbox.wait(STEP_MS);
}

async function reboot(sandbox: Sandbox, machines: readonly Machine[]): Promise<void> {
  const isBack = ({ name, boot }: Machine) => entryOf(sandbox.world.machines, name)?.boot !== boot;
  sandbox.runtime.transact((draft) => {
    for (const { name } of machines) requestShutdown(draft, name, 'reboot');
  });
  await waitUntil(sandbox, () => machines.every(isBack));
}
