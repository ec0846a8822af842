/** Runs the turns: each resource goes through the steps of its kind, and what a step waits for goes first. */

import type { Resource } from '../model/resource';
import type { Board } from './board';
import { BUNDLE_STEPS } from './steps/bundle';
import { CLONE_STEPS } from './steps/clone';
import { GROUP_STEPS } from './steps/group';
import { PRIMITIVE_STEPS } from './steps/primitive';
import type { Step } from './steps/step';

const STEPS: { [Kind in Resource['kind']]: readonly Step<Extract<Resource, { kind: Kind }>>[] } = {
  primitive: PRIMITIVE_STEPS,
  group: GROUP_STEPS,
  clone: CLONE_STEPS,
  bundle: BUNDLE_STEPS,
};

const NONE: readonly Resource[] = [];

/** Gives a resource its turn, unless it has had it or is having it. */
export function giveTurn(board: Board, resource: Resource): void {
  // A part has its turn within that of the whole.
  if (!board.waiting.has(resource.top) && resource.parent && !board.isSettled(resource)) giveTurn(board, resource.top);
  // A bundle goes through its steps whenever it is asked for, as the report shows.
  if (board.waiting.has(resource) || (board.isSettled(resource) && resource.kind !== 'bundle')) return;
  board.waiting.add(resource);
  for (const step of STEPS[resource.kind] as readonly Step<Resource>[])
    for (const prerequisite of step(board, resource) ?? NONE) giveTurn(board, prerequisite);
  board.waiting.delete(resource);
  if (resource.kind !== 'primitive') board.finished.add(resource);
}
