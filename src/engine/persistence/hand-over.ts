import type { EngineContext } from '../context';

/** Saves the work and stops writing, so that another tab can go on. False if this tab has work that it can't save. */
export async function handOver({ persistence, lab }: EngineContext): Promise<boolean> {
  const { autosave } = persistence;
  const canSave = () => autosave.view.reason === null && !autosave.view.editors?.includes(null);

  if (canSave()) await persistence.flush(lab);
  if (!canSave()) return false;

  autosave.suspend('other-tab');
  await autosave.settled();
  return true;
}
