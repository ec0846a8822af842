/** Determines the state left by a live migration that was not completed by a stop on the source. */

import { entryOf } from '../../../../kernel/records';
import { Execution, Exit, type HistoryEntry } from '../../model/history';
import type { Node, Primitive } from '../../model/resource';
import { Role } from '../../model/role';
import type { Event } from './fold';
import type { Ledger } from './ledger';
import type { Timeline } from './timeline';

/** The outcome of the migration step recorded on the node being read. */
type Half = 'sent' | 'sending' | 'not-sent' | 'not-received';

/** The state of the migration on the other node. */
type Peer = 'unknown' | 'received' | 'waiting' | 'refused' | 'moved-on' | 'down';

interface Handover {
  readonly ledger: Ledger;
  readonly resource: Primitive;
  readonly entry: HistoryEntry;
  readonly here: Node;
  readonly there: Node;
}

const EFFECTS = {
  'active-there': ({ ledger, resource, there }) => ledger.activate(resource, there),
  resumable({ ledger, resource, here, there }) {
    if (!here.online) return;
    const status = ledger.status(resource);
    status.role = Math.max(status.role, Role.Started) as Role;
    status.partialMigration = { source: here, target: there };
  },
  'stop-missing'({ ledger, resource, here }) {
    ledger.status(resource).danglingOn.push(here);
  },
  suspect({ ledger, resource }) {
    ledger.status(resource).failed = true;
  },
  abandoned({ ledger, resource }) {
    ledger.markFailed(resource);
    ledger.status(resource).migrationFailed = true;
  },
  'stop-there': ({ ledger, resource, there, entry }) => ledger.demand('stop', resource, there, 'migration', entry),
} satisfies Record<string, (handover: Handover) => void>;

type Effect = keyof typeof EFFECTS;

interface Rule {
  readonly half: Half;
  readonly peer: readonly Peer[];
  /**
   * An extra condition. `current`: the resource has not started, stopped or migrated on this node since. `lost`: this
   * node is unclean.
   */
  readonly only?: 'current' | 'lost';
  readonly effects: readonly Effect[];
}

const RULES: readonly Rule[] = [
  { half: 'sent', peer: ['received'], only: 'current', effects: ['stop-missing'] },
  { half: 'sent', peer: ['waiting'], effects: ['active-there', 'resumable'] },
  { half: 'sent', peer: ['refused'], only: 'current', effects: ['active-there'] },
  { half: 'sent', peer: ['moved-on', 'down'], only: 'current', effects: ['abandoned'] },
  { half: 'not-sent', peer: ['waiting', 'refused'], effects: ['active-there'] },
  { half: 'not-sent', peer: ['moved-on'], only: 'current', effects: ['stop-missing'] },
  { half: 'not-received', peer: ['waiting', 'refused'], effects: ['active-there', 'suspect'] },
  {
    half: 'sending',
    peer: ['unknown', 'waiting', 'refused', 'moved-on', 'down'],
    only: 'lost',
    effects: ['stop-there'],
  },
];

const HALVES: Readonly<Record<string, Partial<Record<Event['outcome'], Half>>>> = {
  migrate_to: { success: 'sent', pending: 'sending', failure: 'not-sent' },
  migrate_from: { failure: 'not-received' },
};

export const isMigration = ({ task }: HistoryEntry): boolean => task === 'migrate_to' || task === 'migrate_from';

const routeOf = ({ xml: { attributes } }: HistoryEntry) => `${attributes.migrate_source} ${attributes.migrate_target}`;

function peerOf(timeline: Timeline, half: Half, { entry, there }: Handover): Peer {
  const other = timeline
    .on(there)
    .find((each) => isMigration(each) && each.task !== entry.task && routeOf(each) === routeOf(entry));
  const hasEnded = other !== undefined && other.execution !== Execution.Pending;
  if (half === 'sent' && hasEnded && other.exit === Exit.Success) return 'received';
  if (!timeline.knows(there)) return there.online ? 'unknown' : 'down';
  const since = other ?? entry;
  if (timeline.hasMovedOn(there, since) || timeline.isFoundAbsent(there, since)) return 'moved-on';
  if (!there.online) return 'down';
  return hasEnded ? 'refused' : 'waiting';
}

/** Applies the effects of a migrate_to or migrate_from entry. Returns whether the resource has left this node. */
export function followHandover(
  ledger: Ledger,
  resource: Primitive,
  here: Node,
  { entry, outcome }: Event,
  timeline: Timeline,
): boolean {
  const half = entryOf(HALVES, entry.task)?.[outcome];
  if (!half) return false;
  const { migrate_source: source, migrate_target: target } = entry.xml.attributes;
  const there = ledger.configuration.nodes.named(entry.task === 'migrate_to' ? target : source);
  if (!there) return false;

  const handover = { ledger, resource, entry, here, there };
  const peer = peerOf(timeline, half, handover);
  const holds = { current: !timeline.hasMovedOn(here, entry), lost: here.unclean !== null };
  const rule = RULES.find((each) => each.half === half && each.peer.includes(peer) && (!each.only || holds[each.only]));
  for (const effect of rule?.effects ?? []) EFFECTS[effect](handover);
  return rule !== undefined && peer === 'received';
}
