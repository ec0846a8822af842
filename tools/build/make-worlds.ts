// `node tools/run.mjs tools/build/make-worlds.ts FILE`: writes the prebuilt files as JSON pairs of name and content.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { foldWorlds } from '../../src/engine/worlds/folded-world';
import { Catalogue } from '../../src/lab/catalogue';
import { startWorld } from '../../src/lab/worlds/worlds';
import type { World } from '../../src/world/world';
import { cards, readFolder } from './labs';

const labs = cards('labs');
const catalogue = new Catalogue({ labs, read: async (id) => readFolder(join('labs', id)) });

// Booting five machines and running a lab's before.sh would take a slow browser several seconds.
const worlds = new Map<string, World>([['bare', await startWorld('bare', 1)]]);
for (const { id, prepared } of labs) if (prepared) worlds.set(`lab/${id}`, await (await catalogue.load(id)).start(1));

const { common, folded } = foldWorlds(worlds);
const files = [['common', common], ...folded, ...labs.map((card) => [`card/${card.id}`, card])];
writeFileSync(process.argv[2] as string, JSON.stringify(files.map(([name, value]) => [name, JSON.stringify(value)])));
