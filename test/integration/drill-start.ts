import type { Drill } from '../../src/drills/drill';
import { drillLab } from '../../src/drills/drill-lab';
import { readLab } from '../../src/lab/format/read-lab';
import { labWorld } from '../../src/lab/worlds/lab-world';

/** A drill's lab, and the world in which it begins. */
export async function startOfDrill(drill: Drill) {
  const lab = readLab(null, drillLab(drill));
  return { lab, world: await labWorld(lab, drill.seed, () => Promise.resolve(lab)) };
}
