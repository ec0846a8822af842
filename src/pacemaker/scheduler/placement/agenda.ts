/**
 * Places resources one at a time. Each runs through the steps for its kind, and a step's prerequisites are placed
 * first.
 */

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

/** Places a resource, unless it is already placed or being placed. */
export function placeResource(board: Board, resource: Resource): void {
  // A child resource is placed as part of placing its top-level ancestor.
  if (!board.waiting.has(resource.top) && resource.parent && !board.isSettled(resource))
    placeResource(board, resource.top);
  // A bundle repeats its steps on every request, as crm_simulate's score output shows.
  if (board.waiting.has(resource) || (board.isSettled(resource) && resource.kind !== 'bundle')) return;
  board.waiting.add(resource);
  for (const step of STEPS[resource.kind] as readonly Step<Resource>[])
    for (const prerequisite of step(board, resource) ?? NONE) placeResource(board, prerequisite);
  board.waiting.delete(resource);
  if (resource.kind !== 'primitive') board.finished.add(resource);
}
