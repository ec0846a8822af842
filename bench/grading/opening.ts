/** From a link to its cluster, for tasks and drills in turn. The page does the same with both afterwards. */
import { type Figure, processorMs } from '../../src/cli/bench/figure';
import { chooseDrill } from '../../src/drills/choose';
import { codeOf } from '../../src/drills/code';
import { builtInCauses } from '../../src/drills/library';
import { linkedLab } from '../../src/drills/linked-lab';
import { codeOfTask } from '../../src/drills/tasks/code';
import { builtInKinds } from '../../src/drills/tasks/library';
import { readLab } from '../../src/lab/format/read-lab';
import { labWorld } from '../../src/lab/worlds/lab-world';
import { median } from '../page/median';

const msToOpen = (code: string) =>
  processorMs(async () => {
    const lab = readLab(null, await linkedLab(code));
    // A set-up that reports its progress, as on the page, is never taken from the cache.
    await labWorld(lab, 1, async () => lab, [], { onProgress: () => {} });
  });

export async function openingFigures(): Promise<Figure[]> {
  const tasks: number[] = [];
  const drills: number[] = [];
  for (const [seed, { id }] of builtInKinds().entries()) {
    tasks.push(await msToOpen(codeOfTask(id, seed)));
    drills.push(await msToOpen(codeOf(chooseDrill(builtInCauses(), { seed, difficulty: 'beginner' }))));
  }

  return [
    { name: 'opening the median task', unit: 'ms', value: median(tasks) },
    { name: 'opening the median task', unit: '× the median drill', value: median(tasks) / median(drills), goal: 1 },
  ];
}
