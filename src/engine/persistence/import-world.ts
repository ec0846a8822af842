import { SavedWorldError, type WorldDefect } from '../../simulation/saved-world';
import type { World } from '../../world/world';
import { clusterNameIn } from '../clusters/name-in-file';
import { givenName } from '../clusters/names';
import { openWorld } from '../clusters/switching';
import type { SimulationFactory } from '../ports';
import type { ImportAnswer } from '../protocol';
import { fingerprint } from '../replay/fingerprint';
import type { ImportedLabs } from './imported-labs';
import { restoreBackup, type WorkSource } from './restore-backup';
import { unpackWorld } from './world-file';

/** Opens the world of a file: as the work in its lab, or else as a cluster, called `name` if it has none. A file that fails any check changes nothing. */
export async function importWorld(
  bytes: Uint8Array<ArrayBuffer>,
  factory: SimulationFactory,
  labs: ImportedLabs,
  { source = 'file', name = '' }: { source?: WorkSource; name?: string } = {},
): Promise<ImportAnswer> {
  let world: World;
  let text: string;
  try {
    text = await blaming('unreadable', () => unpackWorld(bytes));
    const parsed = await checkedWorld(text, factory);
    world = await blaming('lab', () => withKnownLab(parsed, labs));
  } catch (error) {
    if (!(error instanceof SavedWorldError)) throw error;
    return { error: error.message, defect: error.defect };
  }
  if (world.lab)
    return {
      error: null,
      restored: await restoreBackup(labs.engine, { lab: world.lab.id, world, text }, source),
    };

  const order = { source: `file/${fingerprint(text)}`, name: clusterNameIn(text) ?? givenName(name) };
  await openWorld(labs.engine, order, { world, label: 'import' });
  return { error: null };
}

/** Throws SavedWorldError. */
export async function checkedWorld(text: string, factory: SimulationFactory): Promise<World> {
  const world = await blaming('shape', async () => factory.parse(text));
  await blaming('run', () => factory.tryOut(world));
  return world;
}

/** A damaged file can make a step throw anything. Whatever it throws is reported as `defect`. */
async function blaming<R>(defect: WorldDefect, step: () => Promise<R>): Promise<R> {
  try {
    return await step();
  } catch (error) {
    if (error instanceof SavedWorldError) throw error;
    throw new SavedWorldError(defect, error instanceof Error ? error.message : String(error));
  }
}

async function withKnownLab(world: World, labs: ImportedLabs): Promise<World> {
  const { lab } = world;
  if (!lab || lab.files) return labs.extractLab(world);
  // Labs that were imported on earlier visits count as known.
  await labs.restore();
  if (labs.engine.labSession.catalogue.labs.some(({ id }) => id === lab.id)) return world;
  throw new SavedWorldError('lab', `lab.id is the unknown lab "${lab.id}"`);
}
