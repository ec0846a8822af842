/** Reads an `lrm_resource` into a `History` in two passes: first the events on its node, then their consequences. */

import type { Element } from '../../../../world/xml';
import type { Agent, HistoryEntry } from '../../model/history';
import type { History, Node } from '../../model/resource';
import { Role } from '../../model/role';
import { isPromotable } from '../../model/tree';
import type { Draft } from '../reader';
import { ageOf } from './ageing';
import { subjectOf } from './attribution';
import { advance, type LocalState, UNKNOWN } from './fold';
import { followHandover, isMigration } from './handovers';
import type { Ledger } from './ledger';
import { readRecordedLock } from './locks';
import { readEntries, sinceStart } from './operation-log';
import { noteActivityOnDownNode } from './presence';
import { mostSevere, respond } from './responses';
import type { Timeline } from './timeline';
import { type Assessment, enterVerdict, limitRole, verdictOn } from './verdicts';

const NONE: readonly HistoryEntry[] = [];

const isOtherAgent = ({ attributes }: Element, agent: Agent): boolean =>
  attributes.type !== agent.type ||
  attributes.class !== agent.class ||
  (attributes.provider ?? null) !== agent.provider;

export function readHistory(ledger: Ledger, xml: Element, node: Node, timelineOf: (id: string) => Timeline): void {
  const entries = readEntries(xml);
  if (entries.length === 0 && xml.attributes['shutdown-lock'] === undefined) return;
  const resource = subjectOf(ledger, xml, node);
  const history: Draft<History> = {
    resource,
    node,
    id: xml.attributes.id ?? '',
    xml,
    agentChanged: isOtherAgent(xml, resource.agent),
    entries,
    sinceStart: sinceStart(entries),
    monitors: NONE,
    role: Role.Unknown,
    failure: null,
    unavailable: null,
  };
  // Register the history before evaluating its entries, because failure expiry depends on them.
  ledger.file(history);
  readRecordedLock(ledger, history);
  summarize(history, ...judgeEntries(ledger, history, timelineOf));
  enterState(ledger, history);
}

function judgeEntries(
  ledger: Ledger,
  { resource, node, id, entries }: History,
  timelineOf: (id: string) => Timeline,
): [LocalState, Assessment[]] {
  const { isOutdated, clearing } = ageOf(ledger, resource, node, entries);
  if (clearing) ledger.demand('clear-failcount', resource, node, clearing.cause, clearing.entry);
  const verdicts = entries.map((entry) => verdictOn(ledger, resource, node, entry, isOutdated(entry)));
  let state = UNKNOWN;
  for (const verdict of verdicts) {
    enterVerdict(ledger, resource, node, verdict);
    if (verdict.entry.task === 'cancel' && ledger.configuration.reader.release.scheduler.ignoresCancel) continue;
    state = advance(state, verdict);
    const hasLeft = isMigration(verdict.entry) && followHandover(ledger, resource, node, verdict, timelineOf(id));
    if (hasLeft) state = { role: Role.Stopped, open: state.open };
  }
  // A failed promotion bars the next one only until the resource has been recovered.
  if (state.open.some(({ roleLimit }) => roleLimit === Role.Unpromoted)) limitRole(ledger, resource, Role.Unpromoted);
  return [state, verdicts];
}

function summarize(history: Draft<History>, { role, open }: LocalState, verdicts: readonly Assessment[]): void {
  const { resource, node } = history;
  history.role = role === Role.Started && isPromotable(resource) ? Role.Unpromoted : role;
  const worst = mostSevere(open);
  if (worst) history.failure = { resource, node, entry: worst.entry, onFail: worst.onFail };
  for (const { entry, outcome } of verdicts) {
    if (outcome === 'unavailable') history.unavailable = entry;
    const isRunning =
      entry.intervalMs > 0 &&
      outcome !== 'expired' &&
      outcome !== 'pending' &&
      node.online &&
      history.sinceStart.includes(entry);
    if (isRunning) history.monitors = [...history.monitors, entry];
  }
}

function enterState(ledger: Ledger, { resource, node, role, failure }: History): void {
  const status = ledger.status(resource);
  const isActive = role > Role.Stopped;
  if (role !== Role.Unknown) status.knownOn.add(node);
  if (role > status.role) status.role = role;
  if (isActive) noteActivityOnDownNode(ledger, resource, node);
  // A failure on an unclean node needs no response, because fencing recovers it.
  if (failure && !node.unclean) {
    status.failed ||= isActive;
    respond(ledger, failure, isActive);
  }
  if (!isActive) return;
  ledger.activate(resource, node);
  if (resource.orphan) ledger.configuration.reader.findings.push({ kind: 'active-orphan', resource, node });
}
