/** Chooses a resource's node from its final scores. */

import { hashValues } from '../../hash-order';
import type { Node, Primitive } from '../model/resource';
import { INFINITY } from '../model/score';
import { currentNodeOf } from '../model/tree';
import type { Board } from './board';
import { type Comparison, compareText, mergeSort } from './ranking';
import type { ScoreSheet } from './score-sheet';

/** Orders nodes by free capacity. The node that has more of a greater number of utilization attributes comes first. */
export function byFreeCapacity(board: Board): Comparison<Node> {
  return (a, b) => {
    const [ours, theirs] = [board.freeCapacity(a), board.freeCapacity(b)];
    let lead = 0;
    for (const name of new Set([...ours.keys(), ...theirs.keys()]))
      lead += Math.sign((theirs.get(name) ?? 0) - (ours.get(name) ?? 0));
    return lead;
  };
}

/** Sorts nodes in the order of Pacemaker's hash table, which decides the choice when all other criteria tie. */
export function inHashOrder(nodes: readonly Node[]): Node[] {
  const byId = new Map(nodes.map((node) => [node.id, node]));
  return hashValues([...byId.values()], ({ id }) => id);
}

function byPreference(board: Board, sheet: ScoreSheet, current: Node | null): Comparison<Node> {
  const strategy = board.cluster.options.placementStrategy;
  const score = (node: Node) => (board.isUsable(node) ? sheet.scoreOn(node) : -INFINITY);
  const capacity = strategy === 'balanced' ? byFreeCapacity(board) : null;
  const spreading = (a: Node, b: Node) =>
    capacity?.(a, b) ||
    board.assignedTo(a).length - board.assignedTo(b).length ||
    Number(b === current) - Number(a === current);
  return (a, b) => score(b) - score(a) || (strategy === 'minimal' ? 0 : spreading(a, b)) || compareText(a.name, b.name);
}

/** A resource's allowed nodes, best first. */
export const rankNodes = (board: Board, sheet: ScoreSheet, current: Node | null): Node[] =>
  mergeSort(sheet.candidates, byPreference(board, sheet, current));

/** Chooses the best node for a primitive. `favourite` is chosen if no node scores higher. */
export function chooseNode(board: Board, primitive: Primitive, favourite: Node | null): Node | null {
  const sheet = board.sheet(primitive);
  const { requires, status } = primitive;
  // A resource that requires fencing still counts as active on a lost node.
  const waits = (requires === 'fencing' || requires === 'unfencing') && !status.partialMigration;
  const current = waits ? (status.activeOn[0] ?? null) : currentNodeOf(primitive);
  const compare = byPreference(board, sheet, current);
  const candidates = sheet.candidates;
  if (candidates.length === 0) return null;
  const best =
    board.cluster.options.placementStrategy === 'balanced'
      ? (mergeSort(inHashOrder(candidates), compare)[0] as Node)
      : candidates.reduce((leader, node) => (compare(node, leader) < 0 ? node : leader));
  const top = sheet.scoreOn(best);
  const isAsGood = (node: Node | null): node is Node =>
    !!node && board.isOpen(sheet, node) && sheet.scoreOn(node) >= top;
  if (isAsGood(favourite)) return favourite;
  // Unique clone instances get no preference for their current node, so that they spread out again when a node returns.
  const spreads = primitive.parent?.kind === 'clone' && primitive.parent.unique;
  if (top > 0 && !spreads && isAsGood(current)) return current;
  return top >= 0 && (board.isUsable(best) || best.kind === 'guest') ? best : null;
}
