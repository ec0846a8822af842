import { readFileIfThere } from '../../machine/files';
import type { Store } from '../sql/store';
import { databasesIn, folderOf } from './catalogue';
import { type Control, decode } from './control';
import { isSegmentName, segmentName } from './lsn';
import { type DataDirectory, divergence, type History, historyOf, timelineAt } from './timelines';

/** Replaces what lies between a line's first `head` and last `tail` characters. */
type Splice = readonly [head: number, tail: number, text: string];

/** A record of the write-ahead log. A segment file has one on each line. */
export interface WalRecord {
  readonly start: number;
  readonly end: number;
  readonly timeline: number;
  readonly time: number;
  /** The checksum of the record before it. */
  readonly previous: string;
  readonly kind: 'commit' | 'checkpoint' | 'switch';
  /** Table files, each with a splice for every line. Null removes the file. */
  readonly edits?: readonly (readonly [path: string, lines: readonly Splice[] | null])[];
  readonly settings?: Control['settings'];
}

function spliceOf(before: string, after: string): Splice {
  const shorter = Math.min(before.length, after.length);
  let [head, tail] = [0, 0];
  while (head < shorter && before[head] === after[head]) head++;
  while (head + tail < shorter && before.at(-1 - tail) === after.at(-1 - tail)) tail++;
  return [head, tail, after.slice(head, after.length - tail)];
}

/** The changes of a transaction that is about to commit. */
export function editsOf({ changes, root }: Store): NonNullable<WalRecord['edits']> {
  return [...changes].map(([path, { before = '', after }]) => {
    const old = before.split('\n');
    return [path.slice(root.length + 1), after?.split('\n').map((line, at) => spliceOf(old[at] ?? '', line)) ?? null];
  });
}

export function applyEdits(store: Store, { edits = [] }: WalRecord): void {
  const changesDatabases = edits.some(([path]) => path.startsWith('global/pg_database'));
  const folders = () => (changesDatabases ? databasesIn(store).map(folderOf) : []);
  const oldFolders = folders();
  for (const [path, lines] of edits) {
    const before = store.read(path);
    const old = before?.split('\n') ?? [];
    const after = lines
      ?.map(([head, tail, text], at) => {
        const line = old[at] ?? '';
        return line.slice(0, head) + text + line.slice(line.length - tail);
      })
      .join('\n');
    store.changes.set(`${store.root}/${path}`, { before, after });
  }
  const newFolders = folders();
  for (const folder of newFolders) if (!store.hasFolder(folder)) store.makeFolder(folder);
  store.commit();
  for (const folder of oldFolders) if (!newFolders.includes(folder)) store.dropFolder(folder);
}

/** The record that starts at a position of a history. Undefined if it is missing or damaged. */
export function recordAt({ machine, root }: DataDirectory, history: History, position: number): WalRecord | undefined {
  for (const { timeline } of history.toReversed()) {
    const text = readFileIfThere(machine, `${root}/pg_wal/${segmentName(timeline, position)}`) ?? '';
    const at = text.lastIndexOf(` {"start":${position},`);
    if (at < 0) continue;
    const record = decode<WalRecord>(text.slice(text.lastIndexOf('\n', at) + 1, text.indexOf('\n', at)));
    if (record?.timeline === timelineAt(history, position)) return record;
  }
  return undefined;
}

/** Counts the commits that a data directory has logged since its history and another parted. */
export function commitsOutside(directory: DataDirectory, timeline: number, other: History): number {
  const history = historyOf(directory, timeline);
  let commits = 0;
  let record = recordAt(directory, history, divergence(history, other).end);
  while (record) {
    if (record.kind === 'commit') commits++;
    record = recordAt(directory, history, record.end);
  }
  return commits;
}

export const segmentsIn = (store: Store) => store.entries('pg_wal').filter(isSegmentName).sort();

export function lastCheckpointBefore(store: Store, position: number): WalRecord | undefined {
  return segmentsIn(store)
    .flatMap((name) => store.read(`pg_wal/${name}`)?.match(/^.*"kind":"checkpoint".*/gm) ?? [])
    .flatMap((line) => decode<WalRecord>(line) ?? [])
    .findLast(({ start }) => start < position);
}

/** Where the log of a base backup ends, not counting the switch to the next segment. */
export function backupEnd(directory: DataDirectory, { timeline, checkpoint, replayed }: Control): number {
  const history = historyOf(directory, timeline);
  const next = recordAt(directory, history, recordAt(directory, history, checkpoint)?.end ?? replayed);
  return next?.kind === 'switch' && next.end === replayed ? next.start : replayed;
}
