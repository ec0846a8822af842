import { worldToGrade } from '../../lab/grading/goals';
import type { World } from '../../world/world';

/** The work as it was graded. Its time limit is lifted, or a repair in a copy would come too late to count. */
export function gradedWork(present: World): World {
  const world = worldToGrade(present);
  return world.lab?.deadline === undefined ? world : { ...world, lab: { ...world.lab, deadline: undefined } };
}
