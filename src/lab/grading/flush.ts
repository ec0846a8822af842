import { weakMemoize } from '../../kernel/memoize';
import { Sandbox } from '../../simulation/scripts/sandbox';
import type { World } from '../../world/world';
import { unwatched } from './invariants';

/** A write may pass through the caches of a guest, its host, a file server and an iSCSI target. */
const CACHE_LAYERS = 4;

const dirtyMachines = ({ machines }: World) =>
  Object.values(machines).filter(
    ({ power, volumes = {} }) => power === 'running' && Object.values(volumes).some(({ dirty }) => dirty),
  );

/**
 * The world with its cached writes on the disks that answer, as after half a minute of waiting. Trials begin with it, so
 * that no verdict depends on how soon after their last write a student asks for it.
 */
export const flushed = weakMemoize(async (world: World): Promise<World> => {
  if (dirtyMachines(world).length === 0) return world;

  const { syncAll } = await import('../../storage/cache');
  const sandbox = new Sandbox(unwatched(world));

  for (let layer = 0; layer < CACHE_LAYERS && dirtyMachines(sandbox.world).length > 0; layer++) {
    await sandbox.runtime.run(world.now);
    sandbox.runtime.transact((draft) => {
      for (const machine of dirtyMachines(draft)) syncAll(draft, machine);
    });
  }

  return sandbox.world;
});
