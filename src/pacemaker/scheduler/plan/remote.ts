/** An action on a remote or guest node needs that node's connection: it runs after its start, or before its stop. */

import type { Node, Primitive } from '../model/resource';
import { homeOf } from '../model/tree';
import { type Action, type Implication, isCancellation } from './action';
import { type Draft, step } from './draft';
import { condemn } from './fencing';

type Connection =
  /** It runs, and will go on or move. */
  | 'up'
  /** It is down, or its host is lost, and it will be started. */
  | 'coming'
  /** It is to stop in good order. */
  | 'closing'
  /** It has failed and will not come back. */
  | 'lost'
  | 'guest'
  | 'failed-guest';

type Kind = 'activate' | 'stop' | 'demote' | 'recurring' | 'other';

/** `after`: it waits for the start. `anew`: it is also repeated if there is a start. `before`: the stop waits for it. */
type Place = 'after' | 'anew' | 'before' | null;

const PLACES: Readonly<Record<Connection, Readonly<Record<Kind, Place>>>> = {
  up: { activate: 'after', stop: 'before', demote: null, recurring: 'anew', other: 'after' },
  coming: { activate: 'after', stop: 'after', demote: 'after', recurring: 'anew', other: 'after' },
  closing: { activate: 'after', stop: 'before', demote: null, recurring: 'anew', other: 'before' },
  lost: { activate: 'anew', stop: null, demote: null, recurring: 'anew', other: 'after' },
  guest: { activate: 'after', stop: 'before', demote: 'before', recurring: 'anew', other: 'after' },
  'failed-guest': { activate: 'after', stop: null, demote: null, recurring: 'anew', other: 'after' },
};

const ANEW: readonly Implication[] = ['triggers', 'gates'];

function stateOf(draft: Draft, node: Node, connection: Primitive): Connection {
  if (connection.container) return connection.container.status.failed ? 'failed-guest' : 'guest';
  const host = homeOf(connection);
  const isHostLost = host !== null && (!host.online || host.unclean !== null);
  if (draft.target(connection).node)
    return host && !isHostLost && !connection.status.partialMigration ? 'up' : 'coming';
  if (!connection.status.failed && !isHostLost) return 'closing';
  const waitsToReconnect = connection.reconnectIntervalMs > 0 && node.fenced && !host;
  return waitsToReconnect ? 'coming' : 'lost';
}

function kindOf({ task, intervalMs }: Action): Kind {
  if (task === 'start' || task === 'promote') return 'activate';
  if (task === 'stop' || task === 'demote') return task;
  if (task === 'migrate_to' || task === 'migrate_from') return 'stop';
  return intervalMs > 0 ? 'recurring' : 'other';
}

function remoteActions(draft: Draft): { action: Action; node: Node; connection: Primitive; state: Connection }[] {
  if (!draft.cluster.nodes.some((node) => node.connection)) return [];
  return draft.actions.flatMap((action) => {
    const { node, resource, pseudo } = action;
    // A migration's start is a milestone, and its arrival is ordered instead.
    if (!node?.connection || !resource || pseudo || draft.migrations.get(resource)?.start === action) return [];
    return [{ action, node, connection: node.connection, state: stateOf(draft, node, node.connection) }];
  });
}

/** Only fencing can tell the state of resources on a node that cannot be reached any more. */
export function findStrandedNodes(draft: Draft): void {
  for (const { action, node, state } of remoteActions(draft).reverse()) {
    if (state !== 'lost' || draft.unclean.has(node)) continue;
    if (action.task === 'stop') condemn(draft, node, { kind: 'stranded-resources' });
    if (action.task === 'probe') condemn(draft, node, { kind: 'unprobed-resources' });
  }
}

export function orderRemoteActions(draft: Draft): void {
  for (const { action, connection, state } of remoteActions(draft)) {
    const kind = kindOf(action);
    const { container } = connection;
    if (container && isCancellation(action)) continue;
    if (container && kind === 'activate') draft.order(step(container, 'start'), action, ANEW);
    // A resource that moves there stays where it is if the connection fails to start.
    if (action.task === 'start')
      for (const stop of draft.all(action.resource, 'stop'))
        if (stop.node !== action.node) draft.order(step(connection, 'start'), stop);
    const place = PLACES[state][kind];
    if (place === 'before') draft.order(action, step(connection, 'stop'), container ? ['insists'] : ['yields']);
    else if (place) draft.order(step(connection, 'start'), action, place === 'anew' ? ANEW : ['gates']);
  }
}
