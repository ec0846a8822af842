import { unpackWorld } from '../../engine/persistence/world-file';
import { loadCodeOf } from '../../lab/worlds/store';
import { parseWorld } from '../../simulation/saved-world';
import { validateWorld } from '../../simulation/validation/validate-world';
import type { World } from '../../world/world';
import { ClusterError } from '../cluster-error';

/** Reads what the library, `run --save` or the page has saved. Throws ClusterError. */
export async function savedWorld(bytes: Uint8Array, name: string): Promise<World> {
  let world: World;
  try {
    world = parseWorld(await unpackWorld(new Uint8Array(bytes)));
    validateWorld(world);
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    throw new ClusterError('invalid-input', `can't read ${name}: ${error.message}`);
  }

  // A fault may come before the first command, and the daemons must react to it.
  await loadCodeOf(world);
  return world;
}
