import { seedRandom } from '../../kernel/random';
import { type Catalogue, LoadedLab } from '../../lab/catalogue';
import type { LabFiles } from '../../lab/format/files';
import { readLab } from '../../lab/format/read-lab';
import { hasSameStart } from '../../lab/format/revision';
import { withToolSet } from '../../simulation/tool-set';
import { portOf } from '../labs/lab-registry';
import type { LabPort } from '../ports';
import type { Stage } from './stage';

/** The id that its author gave a lab, without the fingerprint that an imported lab has after the `@`. */
export const labIdOf = (key: string): string => key.replace(/@.*/s, '');

/** The current files of a course lab; null for any other name. */
export async function courseLabFiles({ labs }: Stage, name: string): Promise<LabFiles | null> {
  const isCourseLab = name === labIdOf(name) && labs.labs.some(({ id }) => id === name);
  return isCourseLab ? ((await labs.files?.(name)) ?? null) : null;
}

/** A stage on which the lab that a log calls `name` is the one in `files`. Throws LabError. */
export async function stageWithLab(
  stage: Stage,
  name: string,
  files: LabFiles,
): Promise<Stage & { readonly onlyLab: LabPort }> {
  const catalogue = (await stage.labs.registry?.())?.catalogue as Catalogue;
  const loaded = new LoadedLab(readLab(name, files), catalogue);
  const lab = portOf(loaded);
  const course = await courseLabFiles(stage, name);
  return {
    ...stage,
    onlyLab: lab,
    lab: async () => lab,
    async start(start) {
      if (start.earlier) return (await import('../steps/carried-start')).carriedStart(stage, start, lab);
      if (course && hasSameStart(course, files)) return stage.start(start);
      if (!course || loaded.lab.values.size > 0) return withToolSet(await lab.start(start.seed), start.tools);
      // The build makes the start world of a course lab with seed 1, and the page reseeds it.
      return withToolSet({ ...(await lab.start(1)), random: seedRandom(start.seed) }, start.tools);
    },
  };
}
