/** Spreads the instances of a clone, or the containers of a bundle, over the nodes. */

import type { Bundle, Clone, Node, Resource } from '../../model/resource';
import { INFINITY } from '../../model/score';
import { activeNodes, primitivesOf } from '../../model/tree';
import { bestAgentScore } from '../agent-scores';
import type { Board } from '../board';
import { byPlacementOrder } from '../instance-rank';
import { memoize, mergeSort } from '../ranking';
import { withParts } from '../starting-scores';
import { source } from '../terms';
import { hasInfluence } from '../wishes';
import type { Prerequisites } from './step';

interface Quota {
  readonly owner: Clone | Bundle;
  readonly instances: readonly Resource[];
  readonly total: number;
  readonly perNode: number;
}

/** One attempt to place an instance: on its current node (`home`), or on any node if that is null. */
interface Attempt {
  readonly instance: Resource;
  readonly home: Node | null;
}

/** Tracks how many instances each node has, against the per-node and total limits. */
class InstanceCounts {
  readonly #taken = new Map<Node, number>();
  readonly #open: ReadonlySet<Node>;
  #left: number;

  constructor(
    board: Board,
    private readonly quota: Quota,
  ) {
    const sheet = board.sheet(quota.owner);
    this.#open = new Set(sheet.candidates.filter((node) => board.isOpen(sheet, node)));
    this.#left = quota.total;
  }

  get isFull(): boolean {
    return this.#left <= 0;
  }

  isFree(node: Node): boolean {
    return this.#open.has(node) && this.#takenOn(node) < this.quota.perNode;
  }

  hasEvenShare(node: Node): boolean {
    return this.#takenOn(node) >= Math.max(1, Math.floor(this.quota.total / Math.max(1, this.#open.size)));
  }

  take(node: Node): void {
    this.#taken.set(node, this.#takenOn(node) + 1);
    this.#left--;
  }

  /** Whether more instances are left than these nodes have free places. */
  outnumberPlacesOn(nodes: readonly Node[]): boolean {
    return this.#left > nodes.reduce((places, node) => places + this.quota.perNode - this.#takenOn(node), 0);
  }

  #takenOn(node: Node): number {
    return this.#taken.get(node) ?? 0;
  }
}

/**
 * Yields placement attempts lazily, so that each sees the previous one's result: first on current nodes, then on any
 * node.
 */
function* attempts(board: Board, queue: readonly Resource[], counts: InstanceCounts): Iterable<Attempt> {
  for (const instance of queue) {
    const [home] = activeNodes(instance);
    const hasFailed = instance.kind === 'primitive' && instance.status.failed;
    if (home && !hasFailed && board.isUsable(home) && !counts.isFull && !counts.hasEvenShare(home))
      yield { instance, home };
  }
  for (const instance of queue) yield { instance, home: null };
}

/**
 * Copies a clone's colocations to an instance. Optional positive ones matter only if there are fewer instances than
 * nodes.
 */
function inheritLinks({ links }: Board, owner: Resource, instance: Resource, areFew: boolean): void {
  for (const link of links.primaries.of(owner))
    if (areFew || link.score < 0 || link.score >= INFINITY) links.primaries.add(instance, link);
  for (const link of links.dependents.of(owner))
    if ((areFew || link.score < 0) && hasInfluence(link, instance)) links.dependents.add(instance, link);
}

function banFullNodes(
  board: Board,
  instance: Resource,
  counts: InstanceCounts,
  leftToOthers: readonly Node[] = [],
): void {
  board.writeAll(instance, (sheet) =>
    sheet.ban(
      source('clone-node-max'),
      (node) => instance.orphan || !counts.isFree(node) || leftToOthers.includes(node),
    ),
  );
}

function* placeInstance(board: Board, { instance, home }: Attempt): Prerequisites {
  for (const member of primitivesOf(instance)) board.claims.set(member, home);
  yield instance;
}

function* tryPlacement(board: Board, { instance, home }: Attempt, counts: InstanceCounts): Prerequisites {
  if (home && board.sheet(instance).scoreOn(home) < 0) return;
  banFullNodes(board, instance, counts);
  const before = board.sheet(instance);
  yield* placeInstance(board, { instance, home });
  const [node] = board.nodesOf(instance);
  if (!node) return;
  if (!home || node === home) counts.take(node);
  else if (instance.kind === 'primitive') board.revoke(instance, before);
}

/** Pacemaker 3.0: an instance stays at home if the other instances are enough to fill the nodes that score higher. */
function* keepUnlessNeeded(board: Board, instance: Resource, home: Node, counts: InstanceCounts): Prerequisites {
  const sheets = new Map(withParts(instance).map((part) => [part, board.sheet(part)]));
  const undo = () => {
    for (const [part, sheet] of sheets) board.revoke(part, sheet);
  };
  const isAtHome = () => board.nodesOf(instance)[0] === home;
  if (board.sheet(instance).scoreOn(home) < 0) return;
  banFullNodes(board, instance, counts);
  // Colocations enter the scores only while an instance is placed.
  yield* placeInstance(board, { instance, home });
  const scores = board.sheet(primitivesOf(instance)[0] ?? instance);
  const better = scores.candidates.filter(
    (node) => board.isOpen(scores, node) && scores.scoreOn(node) > scores.scoreOn(home),
  );
  if (!isAtHome() && better.length > 0 && counts.outnumberPlacesOn(better)) {
    undo();
    banFullNodes(board, instance, counts, better);
    yield* placeInstance(board, { instance, home });
  }
  if (isAtHome()) counts.take(home);
  else undo();
}

export function* spread(board: Board, quota: Quota): Prerequisites {
  const { owner, instances, total } = quota;
  const priorityOf = memoize((instance: Resource) => Math.max(instance.priority, bestAgentScore(board, instance)));
  const queue = mergeSort(instances, byPlacementOrder(board, priorityOf));
  board.rankings.set(owner, queue);
  const areFew = total < board.sheet(owner).candidates.filter((node) => board.isUsable(node)).length;
  const counts = new InstanceCounts(board, quota);
  const { instancesInheritAll, keepsSurplusInstances } = board.rules;
  if (instancesInheritAll) for (const instance of instances) inheritLinks(board, owner, instance, true);
  for (const attempt of attempts(board, queue, counts)) {
    const { instance } = attempt;
    if (board.isSettled(instance)) continue;
    if (counts.isFull) {
      board.writeAll(instance, (sheet) => sheet.admit(source('clone-max'), () => -INFINITY));
    } else {
      if (!instancesInheritAll) inheritLinks(board, owner, instance, areFew);
      if (keepsSurplusInstances && attempt.home) yield* keepUnlessNeeded(board, instance, attempt.home, counts);
      else yield* tryPlacement(board, attempt, counts);
    }
  }
}
