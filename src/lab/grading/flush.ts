import { hasCachedWrites, writtenBack } from '../../simulation/scripts/write-back';
import type { World } from '../../world/world';
import { unwatched } from './invariants';

/** Trials begin with this world, so that no verdict depends on how soon after their last write a student asks for it. */
export const flushed = async (world: World): Promise<World> =>
  hasCachedWrites(world) ? writtenBack(unwatched(world)) : world;
