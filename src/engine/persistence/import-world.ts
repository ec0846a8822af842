import { SavedWorldError, type WorldDefect } from '../../simulation/saved-world';
import type { World } from '../../world/world';
import type { SimulationFactory } from '../ports';
import type { ImportAnswer } from '../protocol';
import type { ImportedLabs } from './imported-labs';
import { restoreBackup, restoreSandbox, type WorkSource } from './restore-backup';
import { unpackWorld } from './world-file';

/** Replaces the current world with that of a file. A file that fails any check changes nothing. */
export async function importWorld(
  bytes: Uint8Array<ArrayBuffer>,
  factory: SimulationFactory,
  labs: ImportedLabs,
  source: WorkSource = 'file',
): Promise<ImportAnswer> {
  let world: World;
  let text: string;
  try {
    text = await blaming('unreadable', () => unpackWorld(bytes));
    const parsed = await blaming('shape', async () => factory.parse(text));
    await blaming('run', () => factory.tryOut(parsed));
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
  await restoreSandbox(labs.engine, world, text);
  return { error: null };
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
