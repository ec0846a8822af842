import { create } from 'zustand';
import { DATABASE } from '../live/secret';
import { type Changes, readRecords, type StoredRecord, writeRecords } from './database';

const RETRY_MS = 3_000;

interface Records {
  readonly records: ReadonlyMap<string, StoredRecord>;
  readonly saving: 'saved' | 'pending' | 'failed';
}

/** A copy of the database in memory, which is all there is while the browser refuses storage. */
export const useRecords = create<Records>()(() => ({ records: new Map(), saving: 'saved' }));

const otherTabs = new BroadcastChannel(DATABASE);
const unwritten = new Map<string, StoredRecord | null>();
let writing = Promise.resolve();
let retry: ReturnType<typeof setTimeout> | undefined;

function apply(changes: Changes): void {
  const records = new Map(useRecords.getState().records);
  for (const [key, record] of changes) {
    if (record) records.set(key, record);
    else records.delete(key);
  }
  useRecords.setState({ records });
}

/** Reads the database, and from then on follows the changes that other tabs make. */
export async function loadRecords(onOtherTab: () => void): Promise<void> {
  // Refused storage is reported when there is something to write.
  const loading = readRecords().then(apply, () => {});
  otherTabs.onmessage = async ({ data }: MessageEvent<Changes>) => {
    await loading;
    for (const key of data.keys()) unwritten.delete(key);
    apply(data);
    onOtherTab();
  };
  await loading;
}

export function changeRecords(changes: Changes): void {
  if (changes.size === 0) return;
  apply(changes);
  otherTabs.postMessage(changes);
  for (const [key, record] of changes) unwritten.set(key, record);
  if (useRecords.getState().saving === 'saved') useRecords.setState({ saving: 'pending' });
  void flushRecords();
}

/** Resolves when all changes so far are written, or have failed. */
export function flushRecords(): Promise<void> {
  writing = writing.then(write);
  return writing;
}

async function write(): Promise<void> {
  clearTimeout(retry);
  const batch = new Map(unwritten);
  try {
    if (batch.size > 0) await writeRecords(batch);
  } catch {
    useRecords.setState({ saving: 'failed' });
    retry = setTimeout(flushRecords, RETRY_MS);
    return;
  }
  for (const [key, record] of batch) if (unwritten.get(key) === record) unwritten.delete(key);
  useRecords.setState({ saving: unwritten.size === 0 ? 'saved' : 'pending' });
}
