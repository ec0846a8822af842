/** The order in which the outermost resources have their turn. */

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

/** By priority. Where capacity counts, those with more at stake come first. */
export function turnOrder(board: Board): readonly Resource[] {
  const { resources, nodes, options } = board.cluster;
  if (options.placementStrategy === 'default') return resources;
  const stakes = remembered((resource: Resource) => {
    // The last member of a group leads to all the others.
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

/** Connections go before all else, since they decide which nodes there are. */
export const connectionsAmong = (resources: readonly Resource[]): Resource[] =>
  resources.filter((each) => each.kind === 'primitive' && each.remoteNode);
