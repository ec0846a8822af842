/** Promotion scores as the agents report them, in node attributes. */

import type { Clone, Node, Primitive, Resource } from '../model/resource';
import { INFINITY, parseScore } from '../model/score';
import { historyAlias, primitivesOf } from '../model/tree';
import type { Board } from './board';
import { source } from './terms';

/**
 * Whether a node's promotion score applies to an instance: its state on that node is known, or it has no known state
 * anywhere. A probe of one anonymous instance counts for all instances.
 */
function isKnownOn(board: Board, primitive: Primitive, node: Node): boolean {
  const { activeOn, knownOn } = primitive.status;
  if (activeOn.length + knownOn.size === 0 || activeOn.includes(node) || knownOn.has(node)) return true;
  const twins = primitive.unique ? [] : board.cluster.instancesOf(primitive.baseId).flatMap(primitivesOf);
  return (
    twins.some(({ status }) => status.knownOn.has(node)) && !twins.some(({ status }) => status.activeOn.includes(node))
  );
}

function agentScoreText(board: Board, primitive: Primitive, node: Node): string | undefined {
  if (!isKnownOn(board, primitive, node) || board.sheet(primitive).scoreOn(node) < 0) return undefined;
  const container = node.connection?.container;
  const onHost = container && primitive.meta.get('container-attribute-target') === 'host';
  const attributes = (onHost ? container.status.activeOn[0] : node)?.attributes;
  const name = historyAlias(primitive) ?? primitive.id;
  return (
    attributes?.get(`master-${name}`) ?? (primitive.unique ? undefined : attributes?.get(`master-${primitive.baseId}`))
  );
}

/** An instance's promotion score on a node, summed over a group's members. Undefined if the agent has set none. */
export function agentScore(board: Board, instance: Resource, node: Node): number | undefined {
  let sum: number | undefined;
  for (const primitive of primitivesOf(instance)) {
    const text = agentScoreText(board, primitive, node);
    if (text !== undefined) sum = (sum ?? 0) + parseScore(text);
  }
  return sum;
}

/** Adds positive promotion scores to the node scores, so that instances prefer nodes where they can be promoted. */
export function addAgentScores(board: Board, clone: Clone): void {
  for (const instance of clone.children) {
    const sheet = board.sheet(instance).add(source('promotion'), (node) => {
      const score = board.isUsable(node) ? (agentScore(board, instance, node) ?? 0) : 0;
      return score > 0 ? score : undefined;
    });
    board.write(instance, sheet);
  }
}

/** An instance's best promotion score on any usable node. Instances with higher scores are placed first. */
export function bestAgentScore(board: Board, instance: Resource): number {
  if (instance.parent?.kind !== 'clone' || !instance.parent.promotable) return -INFINITY;
  const nodes = board.sheet(instance).candidates.filter((node) => board.isUsable(node));
  return Math.max(-INFINITY, ...nodes.map((node) => agentScore(board, instance, node) ?? 0));
}
