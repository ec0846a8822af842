// `node tools/run.mjs tools/build/make-worlds.ts FILE`: writes the labs' start worlds and previews to FILE, for worlds.ts.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { portOf } from '../../src/engine/labs/lab-registry';
import type { LabPreview } from '../../src/engine/labs/preview';
import { earlyTicks } from '../../src/engine/labs/ticks';
import { foldWorlds } from '../../src/engine/worlds/folded-world';
import { Catalogue, LoadedLab } from '../../src/lab/catalogue';
import { labOfFile } from '../../src/lab/format/assemble-lab';
import { labFileOf } from '../../src/lab/format/read-lab';
import type { LabFile } from '../../src/lab/format/schema';
import { startWorld } from '../../src/lab/worlds/worlds';
import { parseSections, type Section } from '../../src/pages/shared/markdown/blocks';
import { families } from '../../src/programs/families';
import type { World } from '../../src/world/world';
import { cards, readFolder, worldNameOf } from './labs';
import { DEMO_WORLDS, type PrebuiltWorlds } from './worlds';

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
  const { id, machines, goals } = lab;
  const start = { ...world, lab: world.lab ?? { id, reached: {} } };
  const display = { id, machines, goals, ...lab.display?.(start) };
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

// Booting five machines and running a lab's before.sh would take a slow browser several seconds.
const worlds = new Map<string, World>([['bare', await startWorld('bare', 1)]]);
const needs: PrebuiltWorlds['needs'] = {};
const previews = new Map<string, LabPreview>();
for (const lab of labs) {
  const loaded = await catalogue.load(lab.id);
  const world = await (lab.prepared ? loaded.start(1) : startWorld(lab.world, 1));
  previews.set(`preview/${lab.id}`, await previewOf(loaded, world));
  worlds.set(worldNameOf(lab), world);
  needs[lab.id] = { world: worldNameOf(lab), families: familiesUsed(Object.values(read(lab.id)).join('\n'), world) };
}
for (const name of DEMO_WORLDS) worlds.set(name, await startWorld(name, 1));

const { common, folded } = foldWorlds(worlds);
const files = [['common', common] as const, ...folded, ...previews].map(([name, value]) => [
  name,
  JSON.stringify(value),
]);
const prebuilt: PrebuiltWorlds = { files: Object.fromEntries(files), needs };
writeFileSync(process.argv[2] as string, JSON.stringify(prebuilt));
