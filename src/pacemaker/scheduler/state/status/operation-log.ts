/** The `lrm_rsc_op` elements of one resource on one node, parsed and in order. */

import type { Element } from '../../../../world/xml';
import { Execution, Exit, type HistoryEntry } from '../../model/history';

function integer(text: string | undefined): number | null {
  if (text === undefined) return null;
  const value = Number.parseInt(text, 10);
  return Number.isNaN(value) ? null : value;
}

/**
 * Extracts EXPECTED from a transition key, `ACTION:TRANSITION:EXPECTED:CONTROLLER`. It avoids `split` because it runs
 * for every entry.
 */
function expectedExit(key = ''): number | null {
  const end = key.indexOf(':', key.indexOf(':') + 1);
  return end < 0 ? null : integer(key.slice(end + 1, end + 5));
}

function transitionKey({ attributes }: Element) {
  const [, transition, , controller] = attributes['transition-key']?.split(':') ?? [];
  return { transition: integer(transition) ?? -1, controller };
}

export function readEntry(xml: Element): HistoryEntry {
  const { attributes } = xml;
  const { id = '', operation = '', operation_key: key = id } = attributes;
  return {
    xml,
    id,
    key,
    task: operation,
    intervalMs: integer(attributes.interval) ?? 0,
    callId: integer(attributes['call-id']) ?? -1,
    exit: integer(attributes['rc-code']) ?? Exit.Success,
    expected: expectedExit(attributes['transition-key']),
    execution: integer(attributes['op-status']) ?? Execution.Done,
    changedAt: integer(attributes['last-rc-change']),
  };
}

export const isProbe = ({ task, intervalMs }: HistoryEntry): boolean => task === 'monitor' && intervalMs === 0;

/** Whether this is the `_last_failure_0` entry, which keeps a resource's latest unexpected result. */
export const isFailureCopy = ({ id }: HistoryEntry): boolean => id.endsWith('_last_failure_0');

/**
 * Whether `entry` belongs to a later transition of the same controller. Entries written by tools have transition -1 and
 * count as latest.
 */
function isOfLaterTransition(entry: HistoryEntry, other: HistoryEntry): boolean {
  const [own, theirs] = [transitionKey(entry.xml), transitionKey(other.xml)];
  return (
    own.controller === theirs.controller &&
    theirs.transition >= 0 &&
    (own.transition < 0 || own.transition > theirs.transition)
  );
}

const isEarlier = (a: HistoryEntry, b: HistoryEntry): boolean =>
  a.callId === b.callId
    ? a.changedAt !== null && b.changedAt !== null && a.changedAt < b.changedAt
    : a.callId < b.callId;

/**
 * Reads a history's entries, oldest first. A pending operation has no call id, so it is placed before the first entry
 * of a later transition.
 */
export function readEntries(recorded: Element): HistoryEntry[] {
  const log: HistoryEntry[] = [];
  const unfinished: HistoryEntry[] = [];
  for (const xml of recorded.children) {
    if (xml.name !== 'lrm_rsc_op') continue;
    const entry = readEntry(xml);
    if (entry.callId < 0) unfinished.unshift(entry);
    else {
      // If two entries have the same call id and time, the one listed first sorts last and so takes effect.
      let place = log.length;
      for (; place > 0 && !isEarlier(log[place - 1] as HistoryEntry, entry); place--)
        log[place] = log[place - 1] as HistoryEntry;
      log[place] = entry;
    }
  }
  for (const pending of unfinished) {
    const place = log.findIndex((entry) => isOfLaterTransition(entry, pending));
    log.splice(place < 0 ? log.length : place, 0, pending);
  }
  return log;
}

const isStop = ({ task, execution }: HistoryEntry): boolean => task === 'stop' && execution === Execution.Done;
const isStart = ({ task }: HistoryEntry): boolean => task === 'start' || task === 'migrate_from';
const isRoleChange = ({ task }: HistoryEntry): boolean => task === 'promote' || task === 'demote';
const findsActive = ({ task, exit }: HistoryEntry): boolean =>
  task === 'monitor' && (exit === Exit.Success || exit === Exit.Promoted);

/**
 * The entries since the resource last started. Without a recorded start, a role change or a successful monitor marks
 * the beginning.
 */
export function sinceStart(log: readonly HistoryEntry[]): readonly HistoryEntry[] {
  // Fast path: most histories consist of a single probe.
  if (log.length === 1 && isProbe(log[0] as HistoryEntry)) return log;
  const lastStop = log.findLastIndex(isStop);
  const lastStart = log.findLastIndex(isStart);
  if (lastStart >= 0) return lastStart > lastStop ? log.slice(lastStart) : [];
  const run = log.slice(lastStop + 1);
  const beginning = run.findLast(isRoleChange) ?? run.find(findsActive);
  if (beginning) return run.slice(run.indexOf(beginning));
  return lastStop < 0 ? run : [];
}
