import type { World } from '../../world/world';
import { mapObjects } from './systems';

/** In 1.3.0 a disk with two writers had one allocation group, so each writer had one count of the blocks that it had taken. */
export const addAllocationGroups = (world: World): World =>
  mapObjects(world, (object) => {
    if (typeof object.allocated !== 'number' || !('files' in object)) return object;

    const { allocated: blocks, ...rival } = object;
    return { taken: [{ blocks, metadata: 0 }], ...rival };
  });
