// `node tools/run.mjs tools/build/make-worlds.ts FILE`: writes the labs' start worlds to FILE, for worlds.ts.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { foldWorlds } from '../../src/engine/worlds/folded-world';
import { Catalogue } from '../../src/lab/catalogue';
import { startWorld } from '../../src/lab/worlds/worlds';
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

const labs = cards('labs');
const read = (id: string) => readFolder(join('labs', id));
const catalogue = new Catalogue({ labs, read: async (id) => read(id) });

// Booting five machines and running a lab's before.sh would take a slow browser several seconds.
const worlds = new Map<string, World>([['bare', await startWorld('bare', 1)]]);
const needs: PrebuiltWorlds['needs'] = {};
for (const lab of labs) {
  const world = await (lab.prepared ? (await catalogue.load(lab.id)).start(1) : startWorld(lab.world, 1));
  worlds.set(worldNameOf(lab), world);
  needs[lab.id] = { world: worldNameOf(lab), families: familiesUsed(Object.values(read(lab.id)).join('\n'), world) };
}
for (const name of DEMO_WORLDS) worlds.set(name, await startWorld(name, 1));

const { common, folded } = foldWorlds(worlds);
const files = [['common', common] as const, ...folded].map(([name, value]) => [name, JSON.stringify(value)]);
const prebuilt: PrebuiltWorlds = { files: Object.fromEntries(files), needs };
writeFileSync(process.argv[2] as string, JSON.stringify(prebuilt));
