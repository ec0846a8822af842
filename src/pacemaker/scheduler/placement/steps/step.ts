/** A resource's turn is a list of steps. These are the ones that several kinds of resource share. */

import type { Resource } from '../../model/resource';
import type { Board } from '../board';
import { withParts } from '../starting-scores';

/** The resources that must have had their turn before a step can go on. */
export type Prerequisites = Iterable<Resource>;

/** A step that is a generator is resumed once the resource that it has yielded is placed. */
export type Step<R extends Resource> =
  | ((board: Board, resource: R) => Prerequisites)
  | ((board: Board, resource: R) => void);

export const awaitPrimaries = (board: Board, resource: Resource): Prerequisites =>
  board.links.primaries.of(resource).map(({ primary }) => primary);

function inOrderOfReport(resource: Resource): Resource[] {
  if (resource.kind !== 'bundle') return withParts(resource);
  const parts = resource.replicas.flatMap(({ container, ip, connection }) =>
    [container, ip ?? [], connection ?? []].flat(),
  );
  return [resource, ...parts, ...(resource.clone ? withParts(resource.clone) : [])];
}

export function reportScores(board: Board, turn: Resource): void {
  board.moments.push({ kind: 'scores', turn, sheets: inOrderOfReport(turn).map((part) => [part, board.sheet(part)]) });
}
