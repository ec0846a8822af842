import { familyLoader } from '../../simulation/families';
import type { World } from '../../world/world';

/** A thread loads a world's services when it runs that world. One from another thread may be judged or drawn first. */
export async function loadCodeOf(worlds: readonly World[]): Promise<void> {
  for (const world of worlds)
    for (let loading = familyLoader.missing(world); loading; loading = familyLoader.missing(world)) await loading;
}
