/** The fencing and unfencing of nodes, as actions. */

import type { Node } from '../model/resource';
import { Role } from '../model/role';
import type { Action, FencingCause } from './action';
import { deviceDigests, hasStaleDevice } from './device-digests';
import type { Draft } from './draft';

/** A node's `reboot`, `off` or `on`, created if it is new. With a cause it is required. */
export function stonith(draft: Draft, node: Node, kind: string, why: FencingCause | null): Action {
  const { cluster } = draft;
  // No device fences a guest: the action only marks that its machine has stopped.
  const action = draft.event(null, `stonith-${node.name}-${kind}`, node, node.kind === 'guest' && kind !== 'on');
  if (!action.operation) {
    action.operation = 'stonith';
    const digests = cluster.usesUnfencing ? deviceDigests(cluster, node) : null;
    action.meta = {
      stonith_action: kind,
      ...(digests && { digests_all: digests.all, digests_secure: digests.secure }),
      ...(kind !== 'on' && node.kind !== 'guest' && headStart(draft, node)),
    };
    if (kind === 'on' && hasStaleDevice(cluster, node))
      action.required.assert({ kind: 'fencing', why: { kind: 'device-changed' } });
  }
  if (why) action.required.assert({ kind: 'fencing', why });
  return action;
}

/** `priority-fencing-delay` lets the node with the most important resources win a split into halves. */
function headStart({ cluster }: Draft, node: Node): Action['meta'] {
  const delay = cluster.options.priorityFencingDelay;
  if (delay <= 0) return null;
  const members = cluster.nodes.filter(({ kind }) => kind === 'cluster');
  const isMajority = members.filter(({ online }) => online).length > members.length / 2;
  const priorities = members.map(priorityOf);
  const highest = Math.max(...priorities);
  const isFavoured =
    members.includes(node) && priorityOf(node) === highest && priorities.some((each) => each < highest);
  return { priority_fencing_delay: String(isFavoured && !node.online && !isMajority ? delay : 0) };
}

/** The priorities of what is active on a node and on its guests. Being promoted adds 1 to a priority that is set. */
function priorityOf({ active }: Node): number {
  let sum = 0;
  for (const { priority, status, remoteNode } of active) {
    if (priority !== 0) sum += priority + (status.role === Role.Promoted ? 1 : 0);
    if (remoteNode?.kind === 'guest') sum += priorityOf(remoteNode);
  }
  return sum;
}

export const fencingOf = (draft: Draft, node: Node): Action =>
  stonith(draft, node, draft.cluster.options.stonithAction, draft.unclean.get(node) ?? null);

/** Planning has found that a node cannot be trusted. */
export function condemn(draft: Draft, node: Node, why: FencingCause): void {
  draft.unclean.set(node, why);
  if (mayFence(draft, node)) fencingOf(draft, node);
}

/** Without quorum, a partition fences only its own nodes. A remote node is one while its connection has a place. */
export function mayFence({ cluster, placement }: Draft, node: Node): boolean {
  const mayFenceAny = cluster.hasQuorum || cluster.options.noQuorumPolicy === 'ignore';
  return cluster.canFence(node) && (mayFenceAny || node.kind !== 'remote' || placement.isOnline(node));
}
