import { sittingOf } from '../../lab/format/sitting-key';
import { leaveLab } from '../clusters/switching';
import { type ImportedLabs, ignoreStorageError } from '../persistence/imported-labs';

/** The keys of the sittings and reviews that this browser has. */
export async function storedSittings({ engine, store }: ImportedLabs): Promise<string[]> {
  const stored = (await ignoreStorageError(store.read('shelf'))) ?? [];
  const keys = [...stored, ...engine.labSession.catalogue.labs].map(({ id }) => id);

  return [...new Set(keys)].filter((key) => sittingOf(key));
}

/** Deletes a sitting's paper, world, undo steps and input. */
export async function eraseSitting(labs: ImportedLabs, key: string): Promise<void> {
  const { engine, store } = labs;
  const { persistence } = engine;

  if (engine.lab === key) await leaveLab(engine);
  await persistence.restore(engine.lab);
  persistence.progress.forget(key);

  // This replaces the checkpoint and its journal. If it fails, the lab stays listed, and the next visit tries again.
  if (!(await engine.save())) return;

  await store.remove(`lab/${key}`);
  await labs.remove(key);
}
