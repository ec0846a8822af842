// A process of world-pool.ts: answers each job with the files of a start world or a lab.
import { join } from 'node:path';
import { labCatalogue } from '../../src/cli/labs';
import { recordHomeExperiment } from '../../src/engine/figures/record';
import { portOf } from '../../src/engine/labs/lab-registry';
import type { LabPreview } from '../../src/engine/labs/preview';
import { earlyTicks } from '../../src/engine/labs/ticks';
import { Catalogue, LoadedLab } from '../../src/lab/catalogue';
import { labOfFile } from '../../src/lab/format/assemble-lab';
import { labFileOf } from '../../src/lab/format/read-lab';
import type { LabFile } from '../../src/lab/format/schema';
import { WorldFolder } from '../../src/lab/worlds/folded-world';
import { startWorld } from '../../src/lab/worlds/worlds';
import { parseSections, type Section } from '../../src/pages/shared/markdown/blocks';
import { families } from '../../src/programs/families';
import type { World } from '../../src/world/world';
import { cards, readFolder } from './labs';
import { packCheckpoints } from './pack-checkpoints';
import type { Job } from './world-names';
import type { Made } from './world-pool';

/** The families whose commands or packages a lab's files mention, or whose daemons its start world has. */
function familiesUsed(text: string, world: World): string[] {
  const words = new Set(text.match(/[\w.-]+/g));
  const installed = new Set(Object.values(world.machines).flatMap(({ packages }) => Object.keys(packages)));
  const isRun = (packages: readonly string[]) =>
    packages.length === 0 || packages.some((name) => installed.has(name) || words.has(name));
  return families
    .filter(
      ({ programs = {}, services = [] }) =>
        Object.keys(programs).some((name) => words.has(name)) || services.some(({ packages }) => isRun(packages)),
    )
    .map(({ name }) => name);
}

async function previewOf(loaded: LoadedLab, world: World): Promise<LabPreview<Section[]>> {
  if (loaded.lab.values.size > 0) return {};
  const { files } = loaded.lab;
  const file: LabFile = JSON.parse(JSON.stringify(labFileOf(files)));
  // Graded as the page will read it.
  const lab = portOf(new LoadedLab(labOfFile(file, files), loaded.catalogue));
  const { id, machines, goals, plannedTiles } = lab;
  const start = { ...world, lab: world.lab ?? { id, reached: {} } };
  const display = { id, machines, goals, plannedTiles, ...lab.display?.(start) };
  const verdicts = await lab.grade(start);
  return {
    file,
    view: { ...display, verdicts, ticks: earlyTicks(display, verdicts), hints: [] },
    text: { ko: parseSections(lab.text('ko')), en: parseSections(lab.text('en')) },
  };
}

const labs = cards('labs');
const read = (id: string) => readFolder(join('labs', id));
const catalogue = new Catalogue({ labs, read: async (id) => read(id) });

/** What most of these share is in the common file. They are few and early, so that no world has to wait for all others. */
const folder = new WorldFolder([
  await startWorld('bare', 1),
  await startWorld('ready', 1),
  await startWorld('after-practice-trio', 1),
]);

/** The starts of some of a course's parts. Each is made from the one before it, as `after` would. */
async function partStarts(id: string, from: number, to?: number): Promise<[string, World][]> {
  const course = labCatalogue('labs');
  const worlds: [string, World][] = [];
  for (const part of course.parts.filter(({ of }) => of === id).slice(from, to))
    worlds.push([part.id, await (await course.load(part.id)).start(1)]);
  return worlds;
}

/** Whoever begins with the first part needn't download the others, or wait until they are made. */
async function firstFile(id: string): Promise<Made['files']> {
  const starts = await partStarts(id, 0, 1);
  return Object.fromEntries(starts.map(([part, start]) => [`lab/${part}`, JSON.stringify(folder.fold(start))]));
}

async function checkpointFiles(id: string): Promise<Made['files']> {
  const later = Object.fromEntries(await partStarts(id, 1));
  return { [`steps/${id}`]: packCheckpoints(JSON.stringify(folder.fold(later))).toString('base64') };
}

// Booting five machines and running a lab's before.sh would take a slow browser several seconds.
async function make(job: Job): Promise<Made> {
  if (job === 'common') return { files: { common: JSON.stringify(folder.common) } };
  if (job === 'figure/home') return { files: { [job]: JSON.stringify(await recordHomeExperiment()) } };

  if (job.startsWith('first/')) return { files: await firstFile(job.slice('first/'.length)) };
  if (job.startsWith('steps/')) return { files: await checkpointFiles(job.slice('steps/'.length)) };

  const lab = labs.find(({ id }) => job === `lab/${id}`);
  if (!lab) return { files: { [job]: JSON.stringify(folder.fold(await startWorld(job, 1))) } };

  const loaded = await catalogue.load(lab.id);
  const world = await (lab.prepared ? loaded.start(1) : startWorld(lab.world, 1));
  return {
    files: {
      [`preview/${lab.id}`]: JSON.stringify(await previewOf(loaded, world)),
      ...(lab.prepared && { [job]: JSON.stringify(folder.fold(world)) }),
    },
    families: familiesUsed(Object.values(read(lab.id)).join('\n'), world),
  };
}

/** Sending fails if the build was stopped meanwhile. Without a callback, Node would print that as a crash. */
const answer = (made: Made) => process.send?.(made, (error) => error && process.exit(1));

// A rejection ends the process, which the pool reports.
process.on('message', async (job: Job) => answer(await make(job)));
answer({ files: {} });
