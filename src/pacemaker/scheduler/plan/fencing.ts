/** Fencing and shutdown of nodes, and what they mean for the actions of resources. */

import type { Node, Primitive } from '../model/resource';
import type { Action, FencingCause } from './action';
import { deviceDigests, hasStaleDevice } from './device-digests';
import type { Draft } from './draft';
import { notifyOfFencing } from './notifications';
import { isLeftAlone } from './obstacles';
import { outermost } from './phases';

/** The action that fences (or with `on`, unfences) a node. With a cause it is required. */
export function stonith(draft: Draft, node: Node, how: string, why: FencingCause | null): Action {
  const action = draft.event(null, `stonith-${node.name}-${how}`, node, node.kind === 'guest' && how !== 'on');
  action.operation = 'stonith';
  if (!action.meta) {
    const digests = draft.cluster.usesUnfencing && deviceDigests(draft.cluster, node);
    action.meta = { stonith_action: how, ...(digests && { digests_all: digests.all, digests_secure: digests.secure }) };
    if (how === 'on' && hasStaleDevice(draft.cluster, node))
      action.required.assert({ kind: 'fencing', why: { kind: 'device-changed' } });
  }
  if (why) action.required.assert({ kind: 'fencing', why });
  return action;
}

export function fencingOf(draft: Draft, node: Node): Action {
  return stonith(draft, node, draft.cluster.options.stonithAction, draft.unclean.get(node) ?? { kind: 'unclean' });
}

/** Planning has found that a node has to be fenced. */
export function condemn(draft: Draft, node: Node, why: FencingCause): void {
  draft.unclean.set(node, why);
  if (draft.cluster.canFence(node)) fencingOf(draft, node);
}

/** Gives the actions that take nodes down: fencing, that of guests included, and shutdowns. */
export function addNodeActions(draft: Draft): Action[] {
  const { cluster, placement } = draft;
  const hasManaged = cluster.all.some((each) => !each.unmanaged);
  const actions: Action[] = [];
  for (const node of cluster.nodes) {
    if (node.kind === 'guest') {
      if (node.needsReset && hasManaged && cluster.canFence(node)) actions.push(fenceGuest(draft, node));
    } else if (draft.unclean.has(node) && hasManaged && cluster.canFence(node)) {
      actions.push(delayed(draft, fencingOf(draft, node), node));
    } else if (node.kind === 'cluster' && node.online && placement.isLeaving(node)) {
      const shutdown = draft.event(null, `do_shutdown-${node.name}`, node, false);
      shutdown.operation = 'do_shutdown';
      shutdown.meta = { op_no_wait: 'true' };
      shutdown.required.assert({ kind: 'shutdown' });
      actions.push(shutdown);
    }
  }
  if (cluster.nodes.some((node) => node.connection && node.maintenance !== node.toldMaintenance))
    draft.event(null, 'maintenance_nodes', null, true).required.assert({ kind: 'routine' });
  return actions;
}

/** A guest is fenced by stopping its machine. The action only marks the moment from which that is certain. */
function fenceGuest(draft: Draft, guest: Node): Action {
  const machine = guest.connection?.container ?? null;
  const stop = draft.find(machine, 'stop');
  const how = machine && !draft.target(machine).node ? 'off' : 'reboot';
  const fencing = stonith(draft, guest, how, { kind: 'guest-unclean' });
  const host = stop?.node;
  // If the host is fenced too, either will do, since the stop comes after that fencing.
  if (
    host &&
    host.index < guest.index &&
    host.kind !== 'guest' &&
    draft.unclean.has(host) &&
    draft.cluster.canFence(host)
  )
    draft.link(fencingOf(draft, host), fencing, ['triggers', 'gates']);
  else if (stop) draft.link(stop, fencing, ['triggers', 'gates']);
  else for (const each of draft.all(guest.connection, 'stop')) draft.link(each, fencing);
  return fencing;
}

/** Under `priority-fencing-delay`, the node with the most important resources gets a head start in a fencing race. */
function delayed(draft: Draft, fencing: Action, target: Node): Action {
  const { nodes, options } = draft.cluster;
  if (options.priorityFencingDelay <= 0) return fencing;
  const members = nodes.filter((node) => node.kind === 'cluster');
  const priorities = members.map(priorityOf);
  const isRace =
    target.kind === 'cluster' && !target.online && members.filter((node) => node.online).length <= members.length / 2;
  const leads = priorityOf(target) === Math.max(...priorities) && new Set(priorities).size > 1;
  fencing.meta = {
    ...fencing.meta,
    priority_fencing_delay: String(isRace && leads ? options.priorityFencingDelay : 0),
  };
  return fencing;
}

/** A promoted instance counts one more, and a host counts what runs on its guests. */
function priorityOf(node: Node): number {
  let sum = 0;
  for (const { priority, status, remoteNode } of node.active) {
    if (priority !== 0)
      sum += priority + (status.histories.some((each) => each.node === node && each.role === 4) ? 1 : 0);
    if (remoteNode?.kind === 'guest') sum += priorityOf(remoteNode);
  }
  return sum;
}

export function orderNodeActions(draft: Draft, actions: readonly Action[]): void {
  const primitives = draft.cluster.all.filter((each) => each.kind === 'primitive');
  for (const action of actions) {
    const node = action.node as Node;
    for (const resource of primitives) {
      if (action.operation === 'do_shutdown') stopBeforeShutdown(draft, resource, action, node);
      else {
        startAfterFencing(draft, resource, action, node);
        stopByFencing(draft, resource, action, node);
      }
    }
  }
  // The designated controller goes last, since the transition ends with it.
  const real = actions.filter((action) => !action.pseudo);
  const last = real.find((action) => action.node?.isDc);
  const fencings = real.filter((action) => action !== last && action.operation === 'stonith');
  const { concurrentFencing } = draft.cluster.options;
  if (!concurrentFencing)
    for (const [at, each] of fencings.slice(1).entries()) draft.link(fencings[at] as Action, each);
  if (!last) return;
  for (const each of concurrentFencing ? fencings : fencings.slice(-1)) draft.link(each, last);
  if (last.operation === 'do_shutdown')
    for (const each of real) if (each.operation === 'do_shutdown') draft.link(each, last);
}

function stopBeforeShutdown(draft: Draft, resource: Primitive, shutdown: Action, node: Node): void {
  const stop = draft.find(resource, 'stop', node);
  if (!stop || resource.maintenance || node.maintenance) return;
  if (isLeftAlone(draft.cluster, resource) && !resource.blocked) return;
  stop.required.assert({ kind: 'shutdown' });
  draft.link(stop, shutdown, ['gates']);
}

const awaitsFencing = ({ requires }: Primitive): boolean => requires === 'fencing' || requires === 'unfencing';

function startAfterFencing(draft: Draft, resource: Primitive, fencing: Action, node: Node): void {
  if (awaitsFencing(resource)) {
    for (const task of ['start', 'promote', 'migrate_to'])
      for (const action of draft.all(resource, task)) draft.link(fencing, action);
  } else if (resource.requires === 'quorum' && draft.placement.scoreOn(resource, node) !== undefined) {
    // It might be active on a node that has never been probed.
    const instances =
      resource.unique || resource.parent?.kind !== 'clone' ? [resource] : (resource.parent.children as Primitive[]);
    if (!instances.some((each) => each.status.knownOn.has(node)))
      for (const start of draft.all(resource, 'start')) draft.link(fencing, start, ['gates']);
  }
}

/** Fencing does the work of the stops and demotions on its target. */
function stopByFencing(draft: Draft, resource: Primitive, fencing: Action, node: Node): void {
  const waits = awaitsFencing(resource) || node.kind === 'guest';
  for (const task of ['stop', 'demote']) {
    const action = draft.find(resource, task, node);
    if (!action) continue;
    action.pseudo = true;
    if (!resource.unmanaged || resource.blocked) action.blocked.cause = null;
    if (waits && resource.top.kind !== 'bundle') draft.link(fencing, action);
    if (task !== 'stop') continue;
    const whole = draft.find(outermost(resource), 'stop');
    if (waits && whole) draft.link(fencing, whole);
    if (resource.notify) notifyOfFencing(draft, resource, fencing);
  }
}
