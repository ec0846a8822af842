/** The entries of one `lrm_resource`: what they say, and in which order they happened. */

import type { Element } from '../../../../world/xml';
import { Execution, Exit, type HistoryEntry } from '../../model/history';
import { childrenNamed } from '../reader';

function integer(text: string | undefined): number | null {
  const value = Number.parseInt(text ?? '', 10);
  return Number.isNaN(value) ? null : value;
}

/** A transition key is `ACTION:TRANSITION:EXPECTED_EXIT:CONTROLLER`. */
const transitionKey = (xml: Element): string[] => xml.attributes['transition-key']?.split(':') ?? [];

/** Without splitting the key, since every entry of the status section comes through here. */
function expectedExit(key: string): number | null {
  const at = key.indexOf(':', key.indexOf(':') + 1) + 1;
  return at > 0 ? integer(key.slice(at, at + 8)) : null;
}

export function readEntry(xml: Element): HistoryEntry {
  const { attributes } = xml;
  const { id = '', operation_key: key = id, operation: task = '' } = attributes;
  return {
    xml,
    id,
    key,
    task,
    intervalMs: integer(attributes.interval) ?? 0,
    callId: integer(attributes['call-id']) ?? -1,
    exit: integer(attributes['rc-code']) ?? 0,
    expected: expectedExit(attributes['transition-key'] ?? ''),
    execution: integer(attributes['op-status']) ?? Execution.Done,
    changedAt: integer(attributes['last-rc-change']),
  };
}

export const isProbe = ({ task, intervalMs }: HistoryEntry): boolean => task === 'monitor' && intervalMs === 0;

/** The copy that is kept of a resource's latest failure. */
export const isLastFailure = ({ id }: HistoryEntry): boolean => id.endsWith('_last_failure_0');

/**
 * Negative if `a` came first. Call ids count only within a node; between nodes the clock decides. A pending operation has
 * no call id: it is placed by its transition if the same controller asked for both, and else it is the latest.
 */
export function compareAge(a: HistoryEntry, b: HistoryEntry, sameNode = true): number {
  if (a.callId >= 0 && b.callId >= 0)
    return (
      (sameNode ? a.callId - b.callId : 0) ||
      (a.changedAt !== null && b.changedAt !== null ? a.changedAt - b.changedAt : 0)
    );
  const [, first, , asker] = transitionKey(a.xml);
  const [, second, , otherAsker] = transitionKey(b.xml);
  if (asker !== otherAsker || first === second) return Number(a.callId < 0) - Number(b.callId < 0);
  // Transition -1 marks what the controller did on its own, which is after all that it was asked for.
  const [x, y] = [Number(first), Number(second)];
  return x < 0 || y < 0 ? y - x : x - y;
}

/** Oldest first. Of two entries for the same call, the one that is written first counts as the newer. */
export function readEntries(recorded: Element): HistoryEntry[] {
  const entries = childrenNamed(recorded, 'lrm_rsc_op').map(readEntry);
  return entries.length > 1 ? entries.reverse().sort(compareAge) : entries;
}

/** The entries of the resource's present run on the node. */
export function sinceStart(entries: readonly HistoryEntry[]): readonly HistoryEntry[] {
  if (entries.length === 1 && entries[0]?.task !== 'stop') return entries;
  const stop = entries.findLastIndex(({ task, execution }) => task === 'stop' && execution === Execution.Done);
  // Only the last one-off operation is kept, so the start itself may have been overwritten.
  const start = [
    entries.findLastIndex(({ task }) => task === 'start' || task === 'migrate_from'),
    entries.findLastIndex(({ task }) => task === 'promote' || task === 'demote'),
    entries.findIndex(
      ({ task, exit }, index) =>
        index > stop && task === 'monitor' && (exit === Exit.Success || exit === Exit.Promoted),
    ),
  ].find((index) => index >= 0);
  if (start === undefined) return stop < 0 ? entries : [];
  return start < stop ? [] : entries.slice(start);
}
