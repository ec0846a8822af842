import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { labCatalogue as courseCatalogue, readLabFiles } from '../../src/cli/labs';
import { readAs } from '../../src/engine/class/code';
import { type Result, resultSchema } from '../../src/engine/class/result';
import { realWallClock } from '../../src/engine/clock/wall-clock';
import { Engine } from '../../src/engine/engine';
import { labCatalogue } from '../../src/engine/labs/catalogue';
import { memoryStore } from '../../src/engine/persistence/stores';
import type { SimulationFactory } from '../../src/engine/ports';
import type { LabFiles } from '../../src/lab/format/files';
import { unpackLink } from '../../src/lab/format/pack';
import { readLab } from '../../src/lab/format/read-lab';

export const pathOf = (name: string): string => fileURLToPath(new URL(`0.1.0/${name}`, import.meta.url));
export const textOf = (name: string): string => readFileSync(pathOf(name), 'utf8').trim();
export const resultOf = (name: string): Result => readAs(resultSchema, textOf(`${name}.result.json`));

export const FIRST_CLUSTER = await courseCatalogue().files('first-cluster');
export const MONDAY = unpackLink(textOf('monday.link.txt'));
export const DRILL = readLabFiles(pathOf('drill'));

/** The same lab with other text, hints and goal wording. */
export const reworded = (files: LabFiles): LabFiles => ({
  ...files,
  'en.md': `${files['en.md']}\nOne more sentence.\n`,
  'lab.yaml': `# Reworded.\n${files['lab.yaml']?.replaceAll(/\ben: (?=[A-Z])/g, 'en: Now ')}`,
});

/** An engine whose course is `first-cluster` alone, as `files` define it. It is not started yet. */
export function engineWith(factory: SimulationFactory, files = FIRST_CLUSTER, store = memoryStore()): Engine {
  const { id, title, world } = readLab(null, files);
  const labs = labCatalogue([{ id, title, world, prepared: true }], async () => files);
  return new Engine({ factory, labs, store, wallClock: realWallClock(), world: 'bare', seed: () => 1, emit: () => {} });
}
