/** Spreads the instances of a clone, or the containers of a bundle, over the nodes. */

import type { Bundle, Clone, Node, Resource } from '../model/resource';
import { INFINITY } from '../model/score';
import { activeNodes } from '../model/tree';
import { bestAgentScore } from './agent-scores';
import type { Board } from './board';
import { byClaim } from './instance-rank';
import { ranked } from './ranking';
import { source } from './terms';
import { hasInfluence } from './wishes';

/** Gives a part of a collective its turn. */
export type PlacePart = (part: Resource, favourite: Node | null) => void;

export interface Quota {
  readonly total: number;
  readonly perNode: number;
}

export function spread(
  board: Board,
  owner: Clone | Bundle,
  instances: readonly Resource[],
  quota: Quota,
  place: PlacePart,
): void {
  const shared = board.sheet(owner);
  const room = shared.candidates.filter((node) => board.isUsable(node)).length;
  const hosted = new Map<Node, number>();
  const load = (node: Node) => hosted.get(node) ?? 0;
  let placed = 0;

  const attempt = (instance: Resource, home: Node | null): void => {
    if (board.isSettled(instance) || board.waiting.has(instance)) return;
    inheritLinks(board, owner, instance, quota.total < room);
    if (home && board.sheet(instance).scoreOn(home) < 0) return;
    const isClosed = (node: Node) => instance.orphan || !board.isOpen(shared, node) || load(node) >= quota.perNode;
    board.writeAll(instance, (sheet) => sheet.ban(source('clone-node-max'), isClosed));
    const before = board.sheet(instance);
    place(instance, home);
    const node = board.nodesOf(instance)[0];
    if (node && home && node !== home) {
      // A group that strays keeps its new node, but the clone does not count it.
      if (instance.kind !== 'primitive') return;
      board.revoke(instance);
      board.write(instance, before);
    } else if (node) {
      hosted.set(node, load(node) + 1);
      placed++;
    }
  };

  const queue = ranked(
    instances,
    byClaim(board, (instance) => Math.max(instance.priority, bestAgentScore(board, instance))),
  );
  board.rankings.set(owner, queue);
  const fairShare = Math.max(1, Math.floor(quota.total / Math.max(1, room)));
  for (const instance of queue) {
    const [home] = activeNodes(instance);
    if (
      home &&
      placed < quota.total &&
      !(instance.kind === 'primitive' && instance.status.failed) &&
      board.isUsable(home) &&
      load(home) < fairShare
    )
      attempt(instance, home);
  }
  for (const instance of queue) {
    if (placed < quota.total) attempt(instance, null);
    else if (!board.isSettled(instance))
      board.writeAll(instance, (sheet) => sheet.admit(source('clone-max'), () => -INFINITY));
  }
}

/** Mere preferences to be together only matter if the instances can't be everywhere. */
function inheritLinks(board: Board, owner: Resource, instance: Resource, hasChoice: boolean): void {
  const { primaries, dependents } = board.links;
  for (const link of primaries.of(owner))
    if (hasChoice || link.score < 0 || link.score >= INFINITY) primaries.add(instance, link);
  for (const link of dependents.of(owner))
    if (hasInfluence(link, instance) && (hasChoice || link.score < 0)) dependents.add(instance, link);
}
