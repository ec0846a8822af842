import { join } from 'node:path';
import { foldWorld } from '../../src/engine/worlds/folded-world';
import { Catalogue } from '../../src/lab/catalogue';
import { startWorld } from '../../src/lab/worlds/worlds';
import { readFolder, summaries } from './labs';

/** Folded worlds by name: that of a first visit, whose five boots a slow processor would feel, and those of labs that have their own. */
export async function prebuiltWorlds(folder: string): Promise<[name: string, world: string][]> {
  const made: [string, string][] = [['bare', foldWorld(await startWorld('bare', 1))]];
  const labs = summaries(folder);
  const catalogue = new Catalogue({ labs, read: async (id) => readFolder(join(folder, id)) });
  for (const { id, prepared } of labs) {
    if (prepared) made.push([`lab/${id}`, foldWorld(await (await catalogue.load(id)).start(1))]);
  }
  return made;
}
