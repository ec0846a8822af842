/** Unfencing. With a fabric fencing device, a node must be given access to storage before it can run resources. */

import type { Node, Primitive } from '../model/resource';
import type { Action, Implication } from './action';
import { type Draft, step } from './draft';
import { stonith } from './fencing';

const unfencingOf = (draft: Draft, node: Node): Action => stonith(draft, node, 'on', null);

/** Holds up a probe or start until its node is unfenced. */
export function awaitUnfencing(
  draft: Draft,
  resource: Primitive,
  action: Action,
  implies: readonly Implication[],
): void {
  const { node } = action;
  const applies = resource.isFenceDevice ? draft.cluster.usesUnfencing : resource.requires === 'unfencing';
  if (!applies || !node) return;
  draft.link(unfencingOf(draft, node), action, implies);
  if (draft.cluster.options.stonithEnabled && (node.attributes.get('#node-unfenced') ?? '0') === '0')
    stonith(draft, node, 'on', { kind: 'never-unfenced', before: action });
}

/** Unfences a node again after an unfencing device's definition has changed. */
export function unfenceAgain(
  draft: Draft,
  device: Primitive,
  node: Node,
  kind: 'device-redefined' | 'device-changed' | 'device-reloaded',
): void {
  if (device.isFenceDevice && draft.cluster.usesUnfencing) stonith(draft, node, 'on', { kind });
}

const dependsOnUnfencing = (resource: Primitive): boolean =>
  resource.requires === 'unfencing' && !resource.isFenceDevice && !resource.unmanaged;

export function addUnfencing(draft: Draft, resource: Primitive): void {
  if (dependsOnUnfencing(resource))
    for (const node of draft.inTurn(draft.placement.candidates(resource))) unfencingOf(draft, node);
}

/** Orders a resource's stop before its node is unfenced again. */
export function orderUnfencing(draft: Draft, resource: Primitive): void {
  if (!dependsOnUnfencing(resource)) return;
  for (const { node } of draft.all(resource, 'stop')) {
    const unfencing = node && draft.find(null, `stonith-${node.name}-on`);
    if (unfencing) draft.order(step(resource, 'stop'), unfencing, [], { sameNode: true });
  }
}
