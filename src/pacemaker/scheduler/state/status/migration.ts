/**
 * A live migration leaves its history on two nodes: the departure (`migrate_to`) and then a stop on the source, the
 * arrival (`migrate_from`) on the target. This tells what it means when they aren't all there and successful.
 */

import type { Element } from '../../../../world/xml';
import { Execution, Exit, type HistoryEntry } from '../../model/history';
import type { Node } from '../../model/resource';
import { compareAge, readEntries } from './entries';

export type Migration =
  /** Later operations have made it irrelevant, or nothing is known of the other node. */
  | 'superseded'
  /** Only the stop on the source is missing. */
  | 'dangling'
  /** It may still be completed; until then the resource is active on both nodes. */
  | 'partial'
  /** The resource may be active on the other node as well. */
  | 'spread'
  /** As `spread`, and it has failed there. */
  | 'spread-failed'
  /** It has left the source, and is not on the target. */
  | 'lost';

export interface MigrationEnd {
  readonly node: Node | undefined;
  /** The resource's `lrm_resource` on that node. */
  readonly recorded: Element | undefined;
}

const CHANGES_STATE = ['start', 'stop', 'migrate_to', 'migrate_from'];

const hasActedSince = (entries: readonly HistoryEntry[], since: HistoryEntry, sameNode: boolean): boolean =>
  entries.some(
    (entry) =>
      CHANGES_STATE.includes(entry.task) && entry !== since && compareAge(entry, since, sameNode) >= Number(!sameNode),
  );

/** Whether the other node's history has something newer to say than the migration does. */
function hasMovedOn(
  entries: readonly HistoryEntry[],
  ownHalf: HistoryEntry | undefined,
  otherHalf: HistoryEntry,
): boolean {
  const [since, sameNode] = ownHalf ? [ownHalf, true] : [otherHalf, false];
  const monitors = entries.filter(({ task }) => task === 'monitor');
  const isFoundStopped =
    monitors.every(({ exit }) => exit === Exit.NotRunning) &&
    monitors.some((entry) => compareAge(entry, since, sameNode) > 0);
  return isFoundStopped || hasActedSince(entries, since, sameNode);
}

/** `entry` is one half of a migration and is among `entries`; `other` is the node at the other end. */
export function migrationAfter(
  entry: HistoryEntry,
  succeeded: boolean,
  node: Node,
  entries: readonly HistoryEntry[],
  other: MigrationEnd,
): Migration {
  const isDeparture = entry.task === 'migrate_to';
  const [otherTask, backwards] = isDeparture ? ['migrate_from', 'migrate_source'] : ['migrate_to', 'migrate_target'];
  const theirs = other.recorded ? readEntries(other.recorded) : [];
  const half = theirs.find(({ task, xml }) => task === otherTask && xml.attributes[backwards] === node.name);
  // A probe will tell.
  if (theirs.every(({ execution }) => execution === Execution.Pending)) return 'superseded';
  const mayBeThere = other.node?.online === true && !hasMovedOn(theirs, half, entry);
  if (!isDeparture) return mayBeThere ? 'spread-failed' : 'superseded';

  const isOverHere = hasActedSince(entries, entry, true);
  if (!succeeded)
    return mayBeThere ? 'spread' : isOverHere || !hasMovedOn(theirs, half, entry) ? 'superseded' : 'dangling';
  if (isOverHere && (half || !mayBeThere)) return 'superseded';
  const hasArrived = half?.execution === Execution.Done && half.exit === Exit.Success;
  if (hasArrived) return 'dangling';
  if (!mayBeThere) return 'lost';
  if (half && half.execution !== Execution.Pending) return 'spread-failed';
  return node.online ? 'partial' : 'spread';
}
