/** Work that a browser has and the server lacks, as after an older copy of the class file was put back. */
import type { ClassClient } from '../live/client';
import { ClassError } from '../live/protocol';
import { sendStoredInput } from './outbox';
import type { BranchOrigin, SittingWork } from './protocol';
import { type SittingStorage, storedItems, workAfter } from './storage';

async function serverHas(server: ClassClient, sitting: string, { parent, inherited }: BranchOrigin): Promise<boolean> {
  try {
    const { received } = await server.sendInput(sitting, { branch: parent, from: 0, entries: [] });
    return received >= inherited;
  } catch (error) {
    if (error instanceof ClassError && error.problem === 'missing') return false;
    throw error;
  }
}

/** Sends what closed pages have left, and returns the work that the server still lacks then. Rejects with ClassError. */
export async function sendAndFindMissing(server: ClassClient, student: string, storage: SittingStorage) {
  // Read first, because an open page goes on storing input that it has yet to send.
  const { snapshots, input } = await storedItems(storage, student);
  await sendStoredInput(server, student, storage);

  const missing: SittingWork[] = [];
  for (const snapshot of snapshots) {
    const { work, origin } = workAfter(snapshot, input);
    if (work.entries.length > 0 && !(await serverHas(server, work.sitting.id, origin))) missing.push(work);
  }
  return missing;
}
