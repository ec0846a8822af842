import { labCatalogue } from '../../../src/cli/labs';
import { builtInKinds } from '../../../src/drills/tasks/library';
import { drawTask } from '../../../src/drills/tasks/task';
import { taskLab } from '../../../src/drills/tasks/task-lab';
import { reportChanges } from '../../../src/explain/changes/report-changes';
import { workOfScript } from '../../../src/explain/work/script-work';
import { memoize } from '../../../src/kernel/memoize';
import type { Lab } from '../../../src/lab/format/model';
import { readLab } from '../../../src/lab/format/read-lab';
import { labWorld } from '../../../src/lab/worlds/lab-world';
import { expandRanges, parseScript } from '../../../src/simulation/scripts/script';
import type { World } from '../../../src/world/world';

export interface Exercise {
  readonly lab: Lab;
  readonly start: World;
}

export const catalogue = labCatalogue();

export const courseLab = memoize(async (id: string): Promise<Exercise> => {
  const loaded = await catalogue.load(id);
  return { lab: loaded.lab, start: await loaded.start(1) };
});

export async function drawnTask(id: string): Promise<Exercise> {
  const kind = builtInKinds().find((each) => each.id === id);
  if (!kind) throw new Error(`there is no kind ${id}`);

  const lab = readLab(null, taskLab(drawTask(kind, 1, kind.bases[0])));
  return { lab, start: await labWorld(lab, 1, async () => lab) };
}

/** `…` on a line of its own stands for the first solution. */
export function workOf({ lab, start }: Exercise, script: string) {
  const steps = script
    .split(/^(…)$/m)
    .flatMap((part) => (part === '…' ? (lab.solutions[0]?.steps ?? []) : expandRanges(parseScript(part))));
  return workOfScript(start, steps);
}

export const reportOn = (exercise: Exercise, script: string) => reportChanges(exercise.lab, workOf(exercise, script));

/** The other changes of a script, in English. */
export const shownFor = async (exercise: Exercise, script: string): Promise<string[]> =>
  (await reportOn(exercise, script)).changes.map(({ command, text }) => `${command} → ${text.en}`);
