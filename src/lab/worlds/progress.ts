import { clustersOf } from '../../analysis/facts/clusters';
import { primitivesIn } from '../../analysis/facts/primitives';
import type { LabProgress } from '../../world/lab';
import type { World } from '../../world/world';
import type { Lab } from '../format/model';
import { invariantsOf } from '../grading/invariants';

/** A drill's debrief looks back at the healthy world too, whatever its exam does. */
export const comparesWithSetup = ({ exam, locked, faults }: Lab): boolean =>
  exam.some(({ noWorse }) => noWorse) || (locked.includes('causes') && faults.length > 0);

/** After a reload such a lab's start is built again, and even its random values, such as passwords' salts, must be the same. */
export const comparesWithStart = ({ goals }: Lab): boolean =>
  goals.some(({ checks }) => checks.some(({ behaviour }) => behaviour?.unharmed));

const resourceIdsIn = (world: World): string[] =>
  clustersOf(world).flatMap(({ cib }) => primitivesIn(cib).map(({ id }) => id));

/** What a world records of a lab that begins in it. */
export function progressAtStart(lab: Lab, world: World, seed: number): LabProgress<World> {
  const { id, goals, values, locked } = lab;
  const invariants = invariantsOf(lab);

  return {
    id,
    reached: {},
    ...(invariants.length > 0 && { invariants }),
    ...(goals.some(({ checks }) => checks.some(({ behaviour }) => behaviour?.brokenBy)) && { injected: [] }),
    ...(values.size > 0 && { seed }),
    ...((comparesWithSetup(lab) || comparesWithStart(lab)) && { setupSeed: seed }),
    ...(locked.length > 0 && { locked: [...locked] }),
    ...(locked.includes('causes') && { began: world.sequence }),
    ...(lab.part && { inherited: resourceIdsIn(world) }),
  };
}
