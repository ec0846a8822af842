/** Publishes a node's operation results: as entries in the CIB's status section, and as reports to the DC. */

import { schedule } from '../../kernel/events';
import type { RunningOperation } from '../../world/pacemaker';
import type { World } from '../../world/world';
import type { Element } from '../../world/xml';
import { element } from '../../xml/new';
import { ensurePath, findPath, replaceAt, updateAt, withAttributes } from '../../xml/tree';
import { nodeStatePath } from '../cib/status';
import { editLiveCib } from '../cib/write';
import type { PacemakerMachine } from '../peers';
import { releaseOf } from '../release/profile';
import { parseBoolean } from '../scheduler/values/interval';
import { unixSeconds } from '../time';
import { historyEntry, type OperationOutcome, STATUS } from './history';
import { withLockAfter } from './shutdown-lock';

declare module '../../kernel/events' {
  interface EventMap {
    /** A node reports a result to its designated controller. */
    'pacemaker.result': OperationReport;
  }
}

/** An operation result as a node reports it to the DC. */
export interface OperationReport {
  machine: string;
  node: string;
  resource: string;
  operation: string;
  operationKey: string;
  intervalMs: number;
  transitionKey: string;
  rc: number;
  status: number;
  reason: string;
  /** The operation's on-fail is `ignore`. */
  ignored: boolean;
}

/** The delay in ms between an agent's exit and the arrival of its result at the DC. */
export const REPORT_DELAY = 10;

export function sendReport(
  world: World,
  machine: PacemakerMachine,
  operation: Omit<RunningOperation, 'startedAt' | 'queuedAt' | 'scratch'>,
  outcome: Pick<OperationOutcome, 'rc' | 'status' | 'reason'>,
): void {
  schedule(world, REPORT_DELAY, 'pacemaker.result', {
    machine: machine.name,
    node: machine.pacemaker.nodeName,
    resource: operation.resource,
    operation: operation.operation,
    operationKey: operation.operationKey,
    intervalMs: operation.intervalMs,
    transitionKey: operation.transitionKey,
    rc: outcome.rc,
    status: outcome.status,
    reason: outcome.reason,
    ignored: operation.parameters.CRM_meta_on_fail === 'ignore',
  });
}

/** Writes history entries of a resource into this node's `lrm` in the CIB. */
export function writeEntries(
  world: World,
  machine: PacemakerMachine,
  resource: string,
  history: { class: string; provider: string | null; type: string },
  entries: readonly Element[],
  shutdownLock?: string,
): void {
  const { nodeName, nodeId, remote } = machine.pacemaker;
  const attributes: Record<string, string> = { id: resource, type: history.type, class: history.class };
  if (history.provider !== null) attributes.provider = history.provider;
  editLiveCib(world, machine.name, (cib) => {
    const state = nodeStatePath(cib, nodeName);
    if (!state) return cib;
    return updateAt(cib, state, (before) => {
      const nodeState = withAttributes(before, { 'crm-debug-origin': releaseOf(world).daemons.origins.result });
      const made = ensurePath(nodeState, ['lrm', 'lrm_resources']);
      const root = updateAt(made.root, made.path.slice(0, 1), (lrm) =>
        element(lrm.name, { id: remote ? nodeName : String(nodeId) }, lrm.children),
      );
      return updateAt(root, made.path, (resources) => mergeEntries(resources, attributes, entries, shutdownLock));
    });
  });
}

function mergeEntries(
  resources: Element,
  attributes: Record<string, string>,
  entries: readonly Element[],
  shutdownLock: string | undefined,
): Element {
  const at = resources.children.findIndex((child) => child.attributes.id === attributes.id);
  const present = at < 0 ? element('lrm_resource', attributes) : (resources.children[at] as Element);
  const children = present.children.slice();
  for (const entry of entries) {
    const index = children.findIndex((child) => child.attributes.id === entry.attributes.id);
    if (index < 0) children.push(entry);
    else children[index] = entry;
  }
  const changed = withLockAfter(element(present.name, present.attributes, children), entries, shutdownLock);
  const all = at < 0 ? [...resources.children, changed] : resources.children.with(at, changed);
  return element(resources.name, resources.attributes, all);
}

/** Records a pending operation in the CIB (record-pending), so that status displays show `Starting` or `Stopping`. */
export function recordPending(world: World, machine: PacemakerMachine, operation: RunningOperation): void {
  if (parseBoolean(operation.parameters.CRM_meta_record_pending) === false) return;
  if (operation.operation === 'notify') return;
  const id =
    operation.intervalMs > 0
      ? `${operation.resource}_${operation.operation}_${operation.intervalMs}`
      : operation.operation.startsWith('migrate_')
        ? `${operation.resource}_${operation.operation}_0`
        : `${operation.resource}_last_0`;
  const entry = historyEntry(world, id, operation, machine.pacemaker.nodeName, {
    rc: 193,
    status: STATUS.pending,
    reason: '',
    output: '',
    changedAt: unixSeconds(world),
    execMs: 0,
    queueMs: 0,
  });
  writeEntries(world, machine, operation.resource, operation.primitive, [entry]);
}

/** Removes a resource's history on a node from the CIB, or one entry of it. */
export function eraseFromHistory(
  world: World,
  machineName: string,
  nodeName: string,
  name: 'lrm_resource' | 'lrm_rsc_op',
  id: string,
): void {
  editLiveCib(world, machineName, (cib) => {
    const state = nodeStatePath(cib, nodeName);
    const node = state?.reduce((parent, index) => parent.children[index] as Element, cib);
    const below = node && findPath(node, (each) => each.name === name && each.attributes.id === id);
    return state && below ? replaceAt(cib, [...state, ...below], null) : cib;
  });
}
