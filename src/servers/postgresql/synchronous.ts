import type { WaitingCommit } from '../../world/database';
import type { Changes } from '../sql/store';
import type { Table } from '../sql/table';
import type { Instance } from './instance';
import { parseStandbyNames, rankStandbys } from './standby-names';

/** Cascading replication is always asynchronous. */
const namesOf = (instance: Instance) =>
  instance.server.isStandby || instance.amount('max_wal_senders') === 0
    ? ''
    : instance.setting('synchronous_standby_names');

export const standbysOf = (instance: Instance) => rankStandbys(namesOf(instance), instance.server.senders ?? []);

export function isReplicated(
  instance: Instance,
  { position, needsReplay }: Pick<WaitingCommit, 'position' | 'needsReplay'>,
): boolean {
  const confirming = standbysOf(instance).filter(
    ({ isSync, flushed, replayed }) => isSync && (needsReplay ? replayed : flushed) >= position,
  );
  return confirming.length >= parseStandbyNames(namesOf(instance)).count;
}

export function releaseCommits(instance: Instance, isDone: (commit: WaitingCommit) => boolean): void {
  const { waiting = [] } = instance.server;
  const released = waiting.filter(isDone);
  for (const { pid } of released) delete instance.machine.processes[pid];
  if (released.length > 0) instance.update({ waiting: waiting.filter((commit) => !released.includes(commit)) });
}

export const WAIT_CANCELLED =
  'WARNING:  canceling wait for synchronous replication due to user request\nDETAIL:  The transaction has already committed locally, but might not have been replicated to the standby.';

export function cancelWait(instance: Instance, position: number): void {
  instance.log(WAIT_CANCELLED);
  instance.update({ cancelled: [...(instance.server.cancelled ?? []), position] });
  releaseCommits(instance, (commit) => commit.position === position);
}

/** Runs a change, and logs the standbys that it has made synchronous. */
export function announceStandbys(instance: Instance, change: () => void): void {
  const synchronous = () => standbysOf(instance).filter(({ isSync }) => isSync);
  const before = synchronous().map(({ pid }) => pid);
  change();
  for (const { pid, name, priority, syncState } of synchronous()) {
    const role =
      syncState === 'quorum'
        ? 'a candidate for quorum synchronous standby'
        : `a synchronous standby with priority ${priority}`;
    if (!before.includes(pid)) instance.log(`LOG:  standby "${name}" is now ${role}`);
  }
}

/** Rows stay text, because JSON.parse would round large integers. */
const splitRows = (rows = '[]'): string[] => rows.slice(1).match(/\[(?:"[^"\\]*(?:\\.[^"\\]*)*"|[^\]"])*\]/g) ?? [];

/** Takes away one row for each of `others`. */
function without(rows: readonly string[], others: readonly string[]): string[] {
  const counts = new Map<string, number>();
  for (const row of others) counts.set(row, (counts.get(row) ?? 0) + 1);
  return rows.filter((row) => {
    const count = counts.get(row) ?? 0;
    counts.set(row, count - 1);
    return count <= 0;
  });
}

export function changedRows(changes: Changes): WaitingCommit['tables'] {
  const rowsIn = (file = '') => splitRows(file.split('\n')[2]);
  return [...changes].map(([path, change]) => {
    const [before, after] = [rowsIn(change.before), rowsIn(change.after)];
    return { path, added: without(after, before), removed: without(before, after) };
  });
}

/** A table without the changes of the commits that still wait. */
export function visibleRows(table: Table, changes: WaitingCommit['tables']): Table {
  const rows = changes.reduceRight(
    (later, { added, removed }) => [...removed, ...without(later, added)],
    splitRows(table.rows),
  );
  return { ...table, rows: `[${rows}]` };
}
