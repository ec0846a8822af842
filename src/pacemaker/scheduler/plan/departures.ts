/** Schedules and orders the fencing and shutdown of nodes. */

import type { Node } from '../model/resource';
import { currentNodeOf } from '../model/tree';
import type { Action } from './action';
import type { Draft } from './draft';
import { fencingOf, mayFence, stonith } from './fencing';
import { isLeftAlone } from './obstacles';
import { orderRecovery } from './recovery';

/** A fencing or shutdown action, which removes its node from the cluster. */
type Departure = Action & { readonly node: Node };

export function addDepartures(draft: Draft): Departure[] {
  const { nodes } = draft.cluster;
  const departures = nodes.map((node) => departureOf(draft, node)).filter((each) => each !== null) as Departure[];
  // Remote nodes learn of maintenance mode only from the controller, so a change needs this pseudo-action.
  if (nodes.some((node) => node.connection && node.maintenance !== node.toldMaintenance))
    draft.event(null, 'maintenance_nodes', null, true).required.assert({ kind: 'routine' });
  return departures;
}

function departureOf(draft: Draft, node: Node): Action | null {
  const { cluster } = draft;
  const isFenceable = () => mayFence(draft, node) && cluster.all.some((each) => !each.unmanaged);
  const machine = node.connection?.container;
  if (machine) {
    if (!node.needsReset || !isFenceable()) return null;
    return stonith(draft, node, draft.target(machine).node && !machine.blocked ? 'reboot' : 'off', {
      kind: 'guest-unclean',
    });
  }
  if (draft.unclean.has(node)) return isFenceable() ? fencingOf(draft, node) : null;
  if (node.kind !== 'cluster' || !node.online || !node.shuttingDown) return null;
  const shutdown = draft.event(null, `do_shutdown-${node.name}`, node, false);
  shutdown.operation = 'do_shutdown';
  shutdown.meta = { op_no_wait: 'true' };
  shutdown.required.assert({ kind: 'shutdown' });
  return shutdown;
}

export function orderDepartures(draft: Draft, departures: readonly Departure[]): void {
  const shutdowns = departures.filter(({ operation }) => operation === 'do_shutdown');
  const fencings = departures.filter(({ operation }) => operation === 'stonith');
  const byDevice = fencings.filter(({ pseudo }) => !pseudo);
  orderDcLast(draft, shutdowns, true);
  orderDcLast(
    draft,
    [...byDevice, ...shutdowns.filter(({ node }) => node.isDc)],
    draft.cluster.options.concurrentFencing,
  );
  for (const shutdown of shutdowns) awaitStops(draft, shutdown);
  for (const fencing of fencings) {
    if (fencing.pseudo) awaitMachine(draft, fencing, byDevice);
    orderRecovery(draft, fencing, fencing.node);
  }
}

/** Orders node departures, in sequence unless `isConcurrent`. The DC leaves last because it runs the transition. */
function orderDcLast(draft: Draft, departures: readonly Departure[], isConcurrent: boolean): void {
  const last = departures.find(({ node }) => node.isDc);
  const others = departures.filter((each) => each !== last);
  for (const [at, each] of others.entries()) {
    const next = isConcurrent ? last : (others[at + 1] ?? last);
    if (next) draft.link(each, next);
  }
}

/**
 * Orders a node's shutdown after its resources' stops. Unmanaged resources are left running, but a blocked one prevents
 * the shutdown.
 */
function awaitStops(draft: Draft, shutdown: Departure): void {
  const { node } = shutdown;
  if (node.maintenance) return;
  for (const resource of draft.cluster.all) {
    if (resource.kind !== 'primitive') continue;
    const stop = draft.find(resource, 'stop', node);
    if (!stop || resource.maintenance || (isLeftAlone(draft.cluster, resource) && !resource.blocked)) continue;
    stop.required.assert({ kind: 'shutdown' });
    draft.link(stop, shutdown, ['gates']);
  }
}

/**
 * Orders a guest's fencing after its container's stop, or else after its connection's stop. If the guest's host is
 * being fenced and sorts before it by name, it waits for that fencing instead.
 */
function awaitMachine(draft: Draft, fencing: Departure, byDevice: readonly Departure[]): void {
  const { connection } = fencing.node;
  const machine = connection?.container;
  if (!machine) return;
  const end =
    byDevice.find(({ node }) => node === currentNodeOf(machine) && node.index < fencing.node.index) ??
    draft.find(machine, 'stop');
  if (end) draft.link(end, fencing, ['triggers', 'gates']);
  else for (const stop of draft.all(connection, 'stop')) draft.link(stop, fencing);
}
