/** The order in which the instances of a clone, or the containers of a bundle, choose their nodes. */

import type { Node, Resource } from '../model/resource';
import { INFINITY } from '../model/score';
import { activeNodes, primitivesOf } from '../model/tree';
import type { Board } from './board';
import type { Link } from './links';
import { byCriteria, type Comparison, compareText, higher, memoize } from './ranking';
import { ScoreSheet } from './score-sheet';
import { source } from './terms';
import { hasInfluence, type Preference, partnerPreferences, withPreferences } from './wishes';

const hasFailed = (instance: Resource): boolean => primitivesOf(instance).some(({ status }) => status.failed);

/** The preferences of the resource at either end of a colocation. */
type Partners = Record<'primary' | 'dependent', (link: Link) => readonly Preference[]>;

/** They are the same for all instances, and collecting them follows every chain of colocations. */
function sharedPartners(board: Board): Partners {
  return {
    primary: memoize((link) => partnerPreferences(board, link.primary, link, 'dependents', new Set())),
    dependent: memoize((link) => partnerPreferences(board, link.dependent, link, 'dependents', new Set())),
  };
}

/** The score of an instance's current node, including the preferences of all resources colocated with its clone. */
function currentNodeScore(board: Board, instance: Resource, home: Node, partners: Partners): number {
  const clone = instance.parent as Resource;
  const { primaries, dependents } = board.links;
  const isGone = !board.isOnline(home) || (home.shuttingDown && !home.connection);
  const standing = isGone ? -INFINITY : home.score;
  if (primaries.of(clone).length + dependents.of(clone).length === 0) return standing;
  const here = ScoreSheet.blank(board.cluster.nodes).admit(source('node'), (node) =>
    node === home ? standing : undefined,
  );
  const above: Preference[] = [];
  const below: Preference[] = [];
  for (const link of primaries.of(clone)) above.push(...partners.primary(link));
  for (const link of dependents.of(clone)) if (hasInfluence(link, instance)) below.push(...partners.dependent(link));
  const sheet = withPreferences(board, here, above, { drops: 'onward' });
  return withPreferences(board, sheet, below, { drops: 'onward', keepsNodes: true }).scoreOn(home);
}

/** How many nodes an instance is active on. A group's node counts once more for each unmanaged member there. */
function activeNodeCount(instance: Resource): number {
  if (instance.kind !== 'group') return activeNodes(instance).length;
  const nodes: Node[] = [];
  for (const { status, unmanaged } of instance.children)
    for (const node of status.activeOn) if (unmanaged ? node.online : !nodes.includes(node)) nodes.push(node);
  return nodes.length;
}

export const byNumber: Comparison<Resource> = (a, b) =>
  (a.instance ?? 0) - (b.instance ?? 0) || compareText(a.id, b.id);

/**
 * Orders instances so that those that can stay on their current node are placed first, before another instance takes
 * it.
 */
export function byPlacementOrder(board: Board, priorityOf: (instance: Resource) => number): Comparison<Resource> {
  const nodesOf = memoize(activeNodes);
  const homeOf = memoize((instance: Resource) => {
    const [node] = nodesOf(instance);
    return node && board.sheet(instance).scoreOn(node) >= 0 ? node : null;
  });
  const usableHome = (instance: Resource): Node | null => {
    const home = homeOf(instance);
    return home && board.isUsable(home) ? home : null;
  };
  const partners = sharedPartners(board);
  const currentScoreOf = memoize((instance: Resource) =>
    currentNodeScore(board, instance, homeOf(instance) as Node, partners),
  );
  const atHome = byCriteria<Resource>(
    higher((instance) => !hasFailed(instance)),
    higher(currentScoreOf),
  );
  return byCriteria(
    (a, b) => (nodesOf(a).length > 0 && nodesOf(b).length > 0 ? activeNodeCount(a) - activeNodeCount(b) : 0),
    higher((instance) => nodesOf(instance).length === 0 || homeOf(instance) !== null),
    higher(priorityOf),
    higher((instance) => homeOf(instance) !== null),

    higher((instance) => usableHome(instance) !== null),
    (a, b) => (homeOf(a) ? atHome(a, b) : 0),
    byNumber,
  );
}
