/** Actions on remote and guest nodes go through a connection, so they are ordered with its start or stop. */

import { entryOf } from '../../../kernel/records';
import type { Node, Primitive } from '../model/resource';
import type { Task } from '../model/task';
import { currentNodeOf } from '../model/tree';
import { type Action, type Implication, isCancellation } from './action';
import { type Draft, step } from './draft';
import { markUnclean } from './fencing';

/**
 * The state of a node's connection. `open`: up and staying up. `closing`: up but about to stop. `awaited`: usable only
 * after it starts. `lost`: unusable.
 */
type ConnectionState = 'open' | 'closing' | 'awaited' | 'lost';

type Work = 'start' | 'stop' | 'demote' | 'migration' | 'probe' | 'monitor' | 'cancel' | 'other';

/** An ordering between an action and the start or stop of its node's connection or guest container. */
type RemoteOrdering = readonly ['after' | 'before', 'connection' | 'machine', 'start' | 'stop', ...Implication[]];

const CONNECTED: RemoteOrdering = ['after', 'connection', 'start', 'gates'];
const RECONNECTED: RemoteOrdering = ['after', 'connection', 'start', 'triggers', 'gates'];
const BOOTED: RemoteOrdering = ['after', 'machine', 'start', 'triggers', 'gates'];
const STILL_CONNECTED: RemoteOrdering = ['before', 'connection', 'stop', 'yields'];
const STILL_UP: RemoteOrdering = ['before', 'connection', 'stop', 'insists'];

type Row = readonly [Node['kind'], readonly Work[], readonly ConnectionState[] | 'any', ...RemoteOrdering[]];

/**
 * The orderings for each node kind, action kind and connection state. The first matching row applies; with no match
 * there is no ordering.
 */
const REMOTE_ORDERINGS: readonly Row[] = [
  ['guest', ['start'], 'any', BOOTED, CONNECTED],
  ['guest', ['stop', 'demote', 'migration'], ['open'], STILL_UP],
  ['guest', ['monitor'], 'any', RECONNECTED],
  ['guest', ['probe', 'other'], 'any', CONNECTED],
  ['remote', ['stop', 'migration'], ['open', 'closing'], STILL_CONNECTED],
  ['remote', ['stop', 'demote'], ['awaited'], CONNECTED],
  ['remote', ['probe', 'other'], ['closing'], STILL_CONNECTED],
  ['remote', ['monitor', 'cancel'], 'any', RECONNECTED],
  ['remote', ['start', 'migration', 'probe', 'other'], 'any', CONNECTED],
];

const WORK: Readonly<Partial<Record<Task, Work>>> = {
  start: 'start',
  promote: 'start',
  stop: 'stop',
  demote: 'demote',
  migrate_to: 'migration',
  migrate_from: 'migration',
  probe: 'probe',
};

/**
 * The tasks that cannot be skipped on an unreachable remote node, each with the cause of the fencing that replaces it.
 */
const STRANDED = [
  ['stop', 'stranded-resources'],
  ['probe', 'unprobed-resources'],
] as const;

function workOf(action: Action): Work {
  if (isCancellation(action)) return 'cancel';
  return action.intervalMs > 0 ? 'monitor' : (entryOf(WORK, action.task) ?? 'other');
}

function connectionStateOf(draft: Draft, node: Node, connection: Primitive): ConnectionState {
  if (node.kind === 'guest') return connection.container?.status.failed ? 'lost' : 'open';
  const host = currentNodeOf(connection);
  const isUp = host?.online === true && !host.unclean && !connection.status.partialMigration;
  if (draft.target(connection).node) return isUp ? 'open' : 'awaited';
  return isUp && !connection.status.failed ? 'closing' : 'lost';
}

/** Fences each remote node whose connection has failed and cannot be restarted anywhere. */
export function findUnreachableNodes(draft: Draft): void {
  for (const node of draft.cluster.nodes)
    if (
      node.kind === 'remote' &&
      node.connection?.status.failed &&
      !node.fenced &&
      !draft.placement.isOnline(node) &&
      !draft.unclean.has(node)
    )
      markUnclean(draft, node, { kind: 'no-connection' });
}

/** Fences each unreachable remote node on which resources are or may be active. */
export function findStrandedNodes(draft: Draft): void {
  const lost = draft.cluster.nodes.filter(
    (node) => node.kind === 'remote' && node.connection && connectionStateOf(draft, node, node.connection) === 'lost',
  );
  for (const [task, kind] of STRANDED)
    for (const node of lost)
      if (!draft.unclean.has(node) && draft.actions.some((each) => each.node === node && each.task === task))
        markUnclean(draft, node, { kind });
}

export function orderRemoteActions(draft: Draft): void {
  for (const action of draft.actions.filter(({ node }) => node?.connection)) {
    const { node, resource, task } = action;
    const connection = node?.connection;
    if (!connection || !resource) continue;
    if (task === 'start') {
      if (draft.migrations.has(resource)) continue;
      // A resource that moves to a remote node keeps running on its old node until the connection is up.
      for (const stop of draft.all(resource, 'stop'))
        if (stop.node !== node) draft.order(step(connection, 'start'), stop);
    }
    for (const [side, party, operation, ...implies] of remoteOrderingsOf(
      node,
      workOf(action),
      connectionStateOf(draft, node, connection),
    )) {
      const end = step((party === 'machine' && connection.container) || connection, operation);
      if (side === 'after') draft.order(end, action, implies);
      else draft.order(action, end, implies);
    }
  }
}

function remoteOrderingsOf(node: Node, work: Work, reach: ConnectionState): readonly RemoteOrdering[] {
  for (const [kind, works, reaches, ...ties] of REMOTE_ORDERINGS)
    if (kind === node.kind && works.includes(work) && (reaches === 'any' || reaches.includes(reach))) return ties;
  return [];
}
