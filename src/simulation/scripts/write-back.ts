import { weakMemoize } from '../../kernel/memoize';
import type { World } from '../../world/world';
import { Sandbox } from './sandbox';

/** A write may pass through the caches of a guest, its host, a file server and an iSCSI target. */
const CACHE_LAYERS = 4;

const dirtyMachines = ({ machines }: World) =>
  Object.values(machines).filter(
    ({ power, volumes = {} }) => power === 'running' && Object.values(volumes).some(({ dirty }) => dirty),
  );

export const hasCachedWrites = (world: World): boolean => dirtyMachines(world).length > 0;

/** The world with its cached writes on the disks that answer, as after a minute or so of waiting. */
export const writtenBack = weakMemoize(async (world: World): Promise<World> => {
  if (!hasCachedWrites(world)) return world;

  const { syncAll } = await import('../../storage/cache');
  const sandbox = new Sandbox(world);

  for (let layer = 0; layer < CACHE_LAYERS && hasCachedWrites(sandbox.world); layer++) {
    await sandbox.runtime.run(world.now);
    sandbox.runtime.transact((draft) => {
      for (const machine of dirtyMachines(draft)) syncAll(draft, machine);
    });
  }

  return sandbox.world;
});
