/** The order in which top-level resources are placed. */

import type { Resource } from '../model/resource';
import { INFINITY } from '../model/score';
import { activeNodes } from '../model/tree';
import type { Board } from './board';
import { rankNodes } from './node-choice';
import { byCriteria, higher, memoize, mergeSort } from './ranking';
import { ScoreSheet } from './score-sheet';
import { baseScoreOf } from './starting-scores';
import { source } from './terms';
import { collectPreferences, withPreferences } from './wishes';

/**
 * Orders resources by priority. With a utilization strategy, ties are broken by score on the current node and then on
 * each other node.
 */
export function placementOrder(board: Board): readonly Resource[] {
  const { resources, nodes, options } = board.cluster;
  if (options.placementStrategy === 'default') return resources;
  const colocatedScores = memoize((resource: Resource) => {
    // Use a group's last member, since its colocation chain reaches all the other members.
    const representative = (resource.kind === 'group' && resource.children.at(-1)) || resource;
    const wishes = [...new Set([representative, resource])].flatMap((each) =>
      collectPreferences(board, each, 'primaries', new Set([resource])),
    );
    return withPreferences(board, board.sheet(representative), wishes, { drops: 'any' });
  });
  const atHome = memoize((resource: Resource) => {
    const [home] = activeNodes(resource);
    return home ? colocatedScores(resource).scoreOn(home) : -INFINITY;
  });
  const byNode = rankNodes(board, ScoreSheet.blank(nodes).admit(source('node'), baseScoreOf), null);
  return mergeSort(
    resources,
    byCriteria<Resource>(
      higher((resource) => resource.priority),
      higher(atHome),
      ...byNode.map((node) => higher((resource: Resource) => colocatedScores(resource).scoreOn(node))),
    ),
  );
}

/**
 * The remote connections among the resources. They are placed first, because they determine which nodes are available.
 */
export const connectionsAmong = (resources: readonly Resource[]): Resource[] =>
  resources.filter((each) => each.kind === 'primitive' && each.remoteNode);
