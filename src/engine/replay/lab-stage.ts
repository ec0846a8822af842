import { seedRandom } from '../../kernel/random';
import { RELEASE } from '../../kernel/release';
import { type Catalogue, LoadedLab } from '../../lab/catalogue';
import { featuresOf } from '../../lab/format/features';
import type { LabFiles } from '../../lab/format/files';
import { readLab } from '../../lab/format/read-lab';
import { hasSameStart } from '../../lab/format/revision';
import { hasSameSetUp } from '../../simulation/migration/waivers-of-release';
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
  release?: string,
): Promise<Stage & { readonly onlyLab: LabPort }> {
  const catalogue = (await stage.labs.registry?.())?.catalogue as Catalogue;
  const loaded = new LoadedLab(readLab(name, files, 1, release), catalogue);
  const lab = portOf(loaded);
  const course = await courseLabFiles(stage, name);
  return {
    ...stage,
    onlyLab: lab,
    lab: async () => lab,
    async start(start, begunIn = release) {
      if (course && hasSameStart(course, files)) return stage.start(start);
      // A site's prepared fencing, what a set-up loses and an author's history are those of the release in which the run began.
      const losesOtherwise = !hasSameSetUp(begunIn ?? RELEASE, loaded.lab.release);
      const recallsOtherwise =
        Object.hasOwn(files, loaded.lab.world) &&
        featuresOf({}, begunIn).emptyHistories !== loaded.lab.features.emptyHistories;
      if (begunIn !== release && (loaded.lab.topology?.pdus || losesOtherwise || recallsOtherwise))
        return (await stageWithLab(stage, name, files, begunIn)).start(start);
      if (!course || loaded.lab.values.size > 0) return withToolSet(await lab.start(start.seed), start.tools);
      // The build makes the start world of a course lab with seed 1, and the page reseeds it.
      return withToolSet({ ...(await lab.start(1)), random: seedRandom(start.seed) }, start.tools);
    },
  };
}
