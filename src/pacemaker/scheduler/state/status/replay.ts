/** Replays one resource's operations on one node, and adds the outcome to its status in the cluster. */

import type { Element } from '../../../../world/xml';
import { Execution, type HistoryEntry } from '../../model/history';
import type { History, Node, Primitive } from '../../model/resource';
import { Role } from '../../model/role';
import { isPromotable } from '../../model/tree';
import type { Draft } from '../reader';
import { ageOf } from './ageing';
import { subjectOf } from './attribution';
import { advance, type LocalState, UNKNOWN } from './fold';
import { followHandover, isMigration } from './handovers';
import type { Ledger } from './ledger';
import { readRecordedLock } from './locks';
import { isProbe, readEntries, sinceStart } from './operation-log';
import { mostDrastic, respond } from './responses';
import type { Timeline } from './timeline';
import { enterVerdict, type Verdict, verdictOn } from './verdicts';

function hasOtherAgent({ agent }: Primitive, { attributes: was }: Element): boolean {
  return was.class !== agent.class || (was.provider ?? null) !== agent.provider || was.type !== agent.type;
}

function notePending(ledger: Ledger, { resource, node }: History, entry: HistoryEntry): void {
  const status = ledger.status(resource);
  if (entry.task === 'start') status.startPending = true;
  if (entry.callId < 0 && !isProbe(entry) && entry.task !== 'notify') status.pending ??= { node, entry };
}

const NONE: readonly HistoryEntry[] = [];

const isRecurring = ({ intervalMs }: HistoryEntry): boolean => intervalMs > 0;

function runningMonitors({ node, sinceStart }: History, verdicts: readonly Verdict[]): readonly HistoryEntry[] {
  if (!node.online || !sinceStart.some(isRecurring)) return NONE;
  const hasExpired = (monitor: HistoryEntry) =>
    verdicts.some(
      ({ outcome, entry }) =>
        outcome === 'expired' && entry.key === monitor.key && (entry.callId < 0 || entry === monitor),
    );
  return sinceStart.filter(
    (entry) => isRecurring(entry) && entry.execution !== Execution.Pending && !hasExpired(entry),
  );
}

/** A resource that is active on a node that is gone can be stopped only by fencing that node. */
function noteStranded(ledger: Ledger, { resource, node }: History): void {
  if (node.online || node.unclean || node.maintenance || resource.unmanaged) return;
  if (node.kind === 'guest') ledger.breakDown(resource);
  else if (!ledger.configuration.options.stonithEnabled) return;
  else if (node.connection && !node.connection.status.failed) (node as Draft<Node>).unseen = true;
  ledger.fence(node, { kind: 'active-there', resource });
}

function conclude(ledger: Ledger, history: History, { open }: LocalState): void {
  const { resource, node, role, failure } = history;
  const status = ledger.status(resource);
  const isActive = role > Role.Stopped;
  status.role = Math.max(status.role, role) as Role;
  if (role !== Role.Unknown) status.knownOn.add(node);
  for (const { roleLimit } of open)
    if (roleLimit !== null) status.roleLimit = Math.min(status.roleLimit ?? roleLimit, roleLimit) as Role;
  if (isActive) noteStranded(ledger, history);
  if (failure && !node.unclean) {
    status.failed ||= isActive;
    respond(ledger, failure, isActive);
  }
  if (!isActive) return;
  if (resource.orphan) ledger.configuration.reader.findings.push({ kind: 'active-orphan', resource, node });
  ledger.activate(resource, node);
}

export function replay(ledger: Ledger, xml: Element, node: Node, timelineOf: (id: string) => Timeline): void {
  const entries = readEntries(xml);
  const { id = '' } = xml.attributes;
  if (entries.length === 0 && xml.attributes['shutdown-lock'] === undefined) return;
  const resource = subjectOf(ledger, xml, node);
  if (!resource) return;
  const history: Draft<History> = {
    resource,
    node,
    id,
    xml,
    agentChanged: hasOtherAgent(resource, xml),
    entries,
    sinceStart: sinceStart(entries),
    monitors: NONE,
    role: Role.Unknown,
    failure: null,
    unavailable: null,
  };
  ledger.status(resource).histories.push(history);
  (node.histories as History[]).push(history);
  readRecordedLock(ledger, history);

  const { isOutdated, clearing } = ageOf(ledger, resource, node, entries);
  if (clearing) ledger.demand('clear-failcount', resource, node, clearing.cause, clearing.entry);
  const verdicts = entries.map((entry) => verdictOn(ledger, resource, node, entry, isOutdated(entry)));
  let state = UNKNOWN;
  for (const verdict of verdicts) {
    enterVerdict(ledger, resource, node, verdict);
    if (verdict.outcome === 'pending') notePending(ledger, history, verdict.entry);
    if (verdict.outcome === 'unavailable' && node.online) history.unavailable ??= verdict.entry;
    state = advance(state, verdict);
    if (isMigration(verdict.entry) && followHandover(ledger, resource, node, verdict, timelineOf(id)))
      state = { ...state, role: Role.Stopped };
  }

  history.role = state.role === Role.Started && isPromotable(resource) ? Role.Unpromoted : state.role;
  const worst = mostDrastic(state.open);
  if (worst) history.failure = { resource, node, entry: worst.entry, onFail: worst.onFail };
  history.monitors = runningMonitors(history, verdicts);
  conclude(ledger, history, state);
}
