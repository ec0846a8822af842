/** Placement steps that several kinds of resource share. */

import type { Resource } from '../../model/resource';
import type { Board } from '../board';
import { withParts } from '../starting-scores';

/** The resources that must be placed before a step can continue. */
export type Prerequisites = Iterable<Resource>;

/** One step in placing a resource. A generator step resumes after each resource that it yields has been placed. */
export type Step<R extends Resource> =
  ((board: Board, resource: R) => Prerequisites) | ((board: Board, resource: R) => void);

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
  board.events.push({ kind: 'scores', turn, sheets: inOrderOfReport(turn).map((part) => [part, board.sheet(part)]) });
}
