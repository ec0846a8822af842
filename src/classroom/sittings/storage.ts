import type { BranchOrigin, Input, SittingWork } from './protocol';

/** What a browser keeps of a running sitting. */

export interface StoredInput extends Omit<Input, 'entries'> {
  readonly student: string;
  readonly sitting: string;
  readonly entries: readonly unknown[];
  /** The server has it. It stays only for as long as the snapshot that it follows is of use. */
  readonly isReceived?: boolean;
}

/** With the stored input that follows it, this lets a page go on after a reload during an outage. */
export interface Snapshot {
  readonly student: string;
  readonly branch: string;
  readonly origin?: BranchOrigin;
  readonly work: SittingWork;
  /** The computer's date at `work.now`. */
  readonly date: number;
}

export type StoredItem = StoredInput | Snapshot;

/** Outlasts the tab, and is shared by the tabs of a browser. */
export interface SittingStorage {
  all(): Promise<StoredItem[]>;
  put(key: string, item: StoredItem): Promise<unknown>;
  delete(key: string): Promise<unknown>;
}

export const inputKey = ({ branch, from }: StoredInput): string => `${branch} ${from}`;

/** If the storage refuses, the items stay as they are, and are sent again later. */
export async function markReceived(storage: SittingStorage, items: readonly StoredInput[]): Promise<void> {
  const unmarked = items.filter(({ isReceived }) => !isReceived);
  await Promise.allSettled(unmarked.map((item) => storage.put(inputKey(item), { ...item, isReceived: true })));
}

/** A snapshot's key is the id of its sitting. Input is in the order of its numbers, so a branch follows its parent. */
export async function storedItems(storage: SittingStorage, student: string) {
  const own = (await storage.all()).filter((item) => item.student === student);
  return {
    snapshots: own.filter((item) => 'work' in item),
    input: own.filter((item) => 'from' in item).sort((a, b) => a.from - b.from),
  };
}

/** Where this browser's last page left a sitting of the lab. */
export async function storedWork(storage: SittingStorage, student: string, lab: string) {
  const { snapshots, input } = await storedItems(storage, student);
  const [snapshot] = snapshots
    .filter(({ work }) => work.sitting.lab === lab)
    .sort((a, b) => b.work.sitting.number - a.work.sitting.number);
  return snapshot && workAfter(snapshot, input);
}

/** A snapshot with the input that follows it. `origin` names the branch that has all of that. */
export function workAfter(snapshot: Snapshot, input: readonly StoredInput[]) {
  const own = input.filter(({ branch }) => branch === snapshot.branch);
  const entries = [...snapshot.work.entries];
  for (const item of own) if (item.from === entries.length) entries.push(...item.entries);

  // The server never hears of a branch that was made offline and has no input.
  const isUnused = snapshot.origin?.inherited === entries.length;
  const origin = (isUnused && snapshot.origin) || { parent: snapshot.branch, inherited: entries.length };
  // Only the date tells how long the page was closed. It affects the countdown until the server answers, and nothing else.
  const now = snapshot.work.now + Math.max(0, Date.now() - snapshot.date);
  return { origin, work: { ...snapshot.work, now, entries }, isFinal: own.some(({ isFinal }) => isFinal) };
}
