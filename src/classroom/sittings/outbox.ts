import type { ClassClient } from '../live/client';
import { ClassError, type ClassProblem } from '../live/protocol';
import type { Input, InputReceipt } from './protocol';
import { inputKey, markReceived, type SittingStorage, type StoredInput, storedItems } from './storage';

/** Well below the 1 MB that proxies allow by default. */
const BATCH_CHARACTERS = 200_000;
/** These concern one branch. Its input stays in the browser, and holds up nothing else. */
const REFUSALS: readonly ClassProblem[] = ['missing', 'sitting-full', 'too-large', 'proxy-limit', 'invalid'];

/** Sends as many of the entries as fit into one request. */
export function sendBatch(server: ClassClient, sitting: string, input: Input): Promise<InputReceipt> {
  let characters = 0;
  const overflow = input.entries.findIndex((entry, at) => {
    characters += JSON.stringify(entry).length;
    return at > 0 && characters > BATCH_CHARACTERS;
  });

  const batch = overflow < 0 ? input : { ...input, entries: input.entries.slice(0, overflow), isFinal: false };
  return server.sendInput(sitting, batch);
}

/** Sends what closed pages have left in this browser, even if their sitting has ended. Rejects with ClassError. */
export async function sendStoredInput(server: ClassClient, student: string, storage: SittingStorage): Promise<void> {
  const { snapshots, input } = await storedItems(storage, student);

  for (const [branch, items] of Map.groupBy(input, (item) => item.branch)) {
    const hasSnapshot = snapshots.some((snapshot) => snapshot.branch === branch);
    try {
      for (const run of unbrokenRuns(items)) {
        const receipt = await sendRun(server, run);
        if (!receipt) continue;

        // A running sitting's snapshot needs the input that follows it.
        if (hasSnapshot && !receipt.sitting.end) {
          await markReceived(storage, run);
          continue;
        }

        if (hasSnapshot) await storage.delete(receipt.sitting.id);
        await Promise.all(run.map((item) => storage.delete(inputKey(item))));
      }
    } catch (error) {
      if (!(error instanceof ClassError && REFUSALS.includes(error.problem))) throw error;
    }
  }
}

type Run = [StoredInput, ...StoredInput[]];

/** A full disk or a killed tab can leave gaps among the stored items. */
function unbrokenRuns(items: readonly StoredInput[]): Run[] {
  const runs: Run[] = [];
  let next = -1;
  for (const item of items) {
    if (item.from === next) runs.at(-1)?.push(item);
    else runs.push([item]);
    next = item.from + item.entries.length;
  }
  return runs;
}

/** Undefined if the server lacks the entries before these. */
async function sendRun(server: ClassClient, run: Run): Promise<InputReceipt | undefined> {
  const [{ sitting, branch, origin, from: first }] = run;
  const entries = run.flatMap((item) => item.entries);
  const end = first + entries.length;

  for (let from = first; ;) {
    const receipt = await sendBatch(server, sitting, { branch, origin, from, entries: entries.slice(from - first) });
    if (receipt.received >= end)
      return run.at(-1)?.isFinal
        ? server.sendInput(sitting, { branch, from: end, entries: [], isFinal: true })
        : receipt;
    if (receipt.received <= from) return undefined;
    from = receipt.received;
  }
}
