/** One resource's history on one node, read into its status. */

import type { Element } from '../../../../world/xml';
import { Execution, type HistoryEntry } from '../../model/history';
import type { History, Node, Primitive } from '../../model/resource';
import { Role } from '../../model/role';
import { isPromotable } from '../../model/tree';
import { agentOf } from '../configuration/resources';
import type { Draft } from '../reader';
import { readEntries, sinceStart } from './entries';
import { eventOf } from './events';
import { advance, type Event, type LocalState, UNKNOWN } from './fold';
import type { Ledger } from './ledger';
import { readRecordedLock } from './locks';
import { migrationAfter } from './migration';
import { ownerOf } from './owners';
import { RESPONSES } from './responses';

/** Finds a resource's `lrm_resource` on another node. */
export type Elsewhere = (node: Node, id: string) => Element | undefined;

/** Books what half of a migration says about the other node, and corrects the state on this one. */
function followMigration(
  ledger: Ledger,
  history: History,
  event: Event,
  state: LocalState,
  elsewhere: Elsewhere,
): LocalState {
  const { resource, node, entries } = history;
  const { entry, outcome } = event;
  const { migrate_source: source, migrate_target: target } = entry.xml.attributes;
  const isDeparture = entry.task === 'migrate_to';
  if (source === undefined || target === undefined || (isDeparture ? source : target) !== node.name) return state;
  if (outcome !== 'failure' && !(isDeparture && outcome === 'success')) return state;

  const other = ledger.configuration.nodes.named(isDeparture ? target : source);
  const recorded = other && elsewhere(other, history.id);
  const migration = migrationAfter(entry, outcome === 'success', node, entries, { node: other, recorded });
  const status = ledger.status(resource);
  if (migration === 'superseded') return state;
  if (migration === 'dangling') {
    status.danglingOn.unshift(node);
    return outcome === 'success' ? { ...state, role: Role.Stopped } : state;
  }
  if (migration === 'lost') {
    ledger.breakDown(resource);
    status.migrationFailed = true;
    (resource as Draft<Primitive>).allowMigrate = false;
  } else if (other) {
    ledger.activate(resource, other);
    if (migration === 'partial')
      Object.assign(status, { role: Role.Started, partialMigration: { source: node, target: other } });
    if (migration === 'spread-failed') status.failed = true;
  }
  return state;
}

/** A resource that was not seen to stop on a node that is gone may still run there. */
function suspectNode(ledger: Ledger, resource: Primitive, node: Draft<Node>): void {
  if (node.kind === 'guest') ledger.breakDown(resource);
  else if (!ledger.configuration.options.stonithEnabled) return;
  else if (node.connection && !node.connection.status.failed) node.unseen = true;
  if (!node.unclean) ledger.fence(node, { kind: 'active-there', resource });
}

const NO_ENTRIES: readonly HistoryEntry[] = [];

function conclude(ledger: Ledger, history: History, state: LocalState): void {
  const { resource, node, failure } = history;
  const status = ledger.status(resource);
  const isActive = state.role > Role.Stopped;
  if (state.role !== Role.Unknown) status.knownOn.add(node);
  status.role = Math.max(status.role, history.role) as Role;
  status.roleLimit = state.roleLimit ?? status.roleLimit;
  if (isActive && !node.online && !node.maintenance && !resource.unmanaged) suspectNode(ledger, resource, node);

  // Fencing the node is all the recovery that is needed.
  const response = node.unclean ? null : failure;
  if (response) RESPONSES[response.onFail](ledger, resource, response, isActive);
  // A failed connection is no longer a reason to hope that its node is well.
  if (status.failed && resource.remoteNode?.unclean) (resource.remoteNode as Draft<Node>).unseen = false;
  if (!isActive) return;
  if (resource.orphan) ledger.configuration.reader.findings.push({ kind: 'active-orphan', resource, node });
  ledger.activate(resource, node);
  if (response) status.failed = true;
}

export function readHistory(ledger: Ledger, xml: Element, node: Node, elsewhere: Elsewhere): void {
  const entries = readEntries(xml);
  if (entries.length === 0 && !(ledger.configuration.options.shutdownLock && xml.attributes['shutdown-lock'])) return;
  const resource = ownerOf(ledger, xml, node);
  const recorded = agentOf(xml);
  const { agent } = resource;
  const history: Draft<History> = {
    resource,
    node,
    id: xml.attributes.id ?? '',
    xml,
    agentChanged:
      recorded.class !== agent.class || recorded.provider !== agent.provider || recorded.type !== agent.type,
    entries,
    sinceStart: sinceStart(entries),
    monitors: NO_ENTRIES,
    role: Role.Unknown,
    failure: null,
    unavailable: null,
  };
  ledger.status(resource).histories.push(history);
  (node.histories as History[]).push(history);
  readRecordedLock(ledger, history);

  let state = UNKNOWN;
  const expired: HistoryEntry[] = [];
  for (const entry of entries) {
    const event = eventOf(ledger, resource, node, entry);
    if (event.outcome === 'expired') expired.push(entry);
    if (event.outcome === 'unavailable' && node.online) history.unavailable ??= entry;
    state = advance(state, event);
    if (entry.task.startsWith('migrate_')) state = followMigration(ledger, history, event, state, elsewhere);
  }

  history.role = state.role === Role.Started && isPromotable(resource) ? Role.Unpromoted : state.role;
  history.failure = state.failure && { resource, node, entry: state.failure.entry, onFail: state.failure.onFail };
  if (entries.some(({ intervalMs }) => intervalMs > 0))
    history.monitors = history.sinceStart.filter(
      ({ intervalMs, execution, key }) =>
        node.online &&
        intervalMs > 0 &&
        execution !== Execution.Pending &&
        !expired.some((each) => each.key === key && history.sinceStart.includes(each)),
    );
  conclude(ledger, history, state);
}
