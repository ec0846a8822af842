/** Creates the actions that fence and unfence nodes. */

import type { Node } from '../model/resource';
import { Role } from '../model/role';
import type { Action, FencingCause } from './action';
import { deviceDigests, hasStaleDevice } from './device-digests';
import type { Draft } from './draft';

/** Finds or creates a node's `reboot`, `off` or `on` action. Passing a cause marks it as required. */
export function stonith(draft: Draft, node: Node, kind: string, why: FencingCause | null): Action {
  const { cluster } = draft;
  // Fencing a guest is a pseudo-action, because stopping its container does the work.
  const action = draft.event(null, `stonith-${node.name}-${kind}`, node, node.kind === 'guest' && kind !== 'on');
  if (!action.operation) {
    action.operation = 'stonith';
    const digests = cluster.usesUnfencing ? deviceDigests(cluster, node) : null;
    action.meta = {
      stonith_action: kind,
      ...(digests && { digests_all: digests.all, digests_secure: digests.secure }),
      ...(kind !== 'on' && node.kind !== 'guest' && priorityDelayMeta(draft, node)),
    };
    if (kind === 'on' && hasStaleDevice(cluster, node))
      action.required.assert({ kind: 'fencing', why: { kind: 'device-changed' } });
  }
  if (why) action.required.assert({ kind: 'fencing', why });
  return action;
}

/** Applies `priority-fencing-delay`, which lets the node with the highest-priority resources survive an even split. */
function priorityDelayMeta({ cluster }: Draft, node: Node): Action['meta'] {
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

/**
 * The total priority of the resources active on a node and its guests. A promoted instance adds 1 to a non-zero
 * priority.
 */
export function priorityOf({ active }: Node): number {
  let sum = 0;
  for (const { priority, status, remoteNode } of active) {
    if (priority !== 0) sum += priority + (status.role === Role.Promoted ? 1 : 0);
    if (remoteNode?.kind === 'guest') sum += priorityOf(remoteNode);
  }
  return sum;
}

export const fencingOf = (draft: Draft, node: Node): Action =>
  stonith(draft, node, draft.cluster.options.stonithAction, draft.unclean.get(node) ?? null);

/** Marks a node as unclean during planning, and schedules its fencing if possible. */
export function markUnclean(draft: Draft, node: Node, why: FencingCause): void {
  draft.unclean.set(node, why);
  if (mayFence(draft, node)) fencingOf(draft, node);
}

/**
 * Whether a node may be fenced. Without quorum a partition fences only its own members, which include remote nodes
 * whose connection is assigned.
 */
export function mayFence({ cluster, placement }: Draft, node: Node): boolean {
  const mayFenceAny = cluster.hasQuorum || cluster.options.noQuorumPolicy === 'ignore';
  return cluster.canFence(node) && (mayFenceAny || node.kind !== 'remote' || placement.isOnline(node));
}
