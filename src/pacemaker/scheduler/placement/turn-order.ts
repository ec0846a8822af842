/** The order in which top-level resources are placed. */

import type { Resource } from '../model/resource';
import { INFINITY } from '../model/score';
import { activeNodes } from '../model/tree';
import type { Board } from './board';
import { rankNodes } from './node-choice';
import { byCriteria, higher, ranked, remembered } from './ranking';
import { ScoreSheet } from './score-sheet';
import { standingOf } from './starting-scores';
import { source } from './terms';
import { wishesAround, withWishes } from './wishes';

/**
 * Orders resources by priority. With a utilization strategy, ties are broken by score on the current node and then on
 * each other node.
 */
export function turnOrder(board: Board): readonly Resource[] {
  const { resources, nodes, options } = board.cluster;
  if (options.placementStrategy === 'default') return resources;
  const stakes = remembered((resource: Resource) => {
    // Use a group's last member, since its colocation chain reaches all the other members.
    const speaker = (resource.kind === 'group' && resource.children.at(-1)) || resource;
    const wishes = [...new Set([speaker, resource])].flatMap((voice) =>
      wishesAround(board, voice, 'primaries', new Set([resource])),
    );
    return withWishes(board, board.sheet(speaker), wishes, { drops: 'any' });
  });
  const atHome = remembered((resource: Resource) => {
    const [home] = activeNodes(resource);
    return home ? stakes(resource).scoreOn(home) : -INFINITY;
  });
  const byNode = rankNodes(board, ScoreSheet.blank(nodes).admit(source('node'), standingOf), null);
  return ranked(
    resources,
    byCriteria<Resource>(
      higher((resource) => resource.priority),
      higher(atHome),
      ...byNode.map((node) => higher((resource: Resource) => stakes(resource).scoreOn(node))),
    ),
  );
}

/**
 * The remote connections among the resources. They are placed first, because they determine which nodes are available.
 */
export const connectionsAmong = (resources: readonly Resource[]): Resource[] =>
  resources.filter((each) => each.kind === 'primitive' && each.remoteNode);
