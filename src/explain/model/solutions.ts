import type { Lab } from '../../lab/format/model';
import type { World } from '../../world/world';
import type { Line } from '../work/line';
import { workOfScript } from '../work/script-work';

/** Where customers judge, any design is allowed. A solution is then only an example, whose lines may not fit the student's. */
export function modelSolutions({ exam, solutions }: Lab, start: World): (readonly Line[])[] {
  if (exam.some(({ disaster }) => disaster)) return [];

  return solutions.map(({ steps }) => workOfScript(start, steps).lines);
}
