import { rcText } from '../exit-status';
import type { Release } from '../release/types';
import type { Node, Resource } from '../scheduler/model/resource';
import { primitivesOf } from '../scheduler/model/tree';

/**
 * The result of a failed probe, such as `not installed`, on the given node or on any node (null). History entries
 * without `on_node` are ignored.
 */
export function failedProbeText(resource: Resource, node: Node | null, release: Release): string | null {
  // The instances of an anonymous clone are interchangeable, so a probe's history may lie with any of them.
  const isAnonymous = resource.kind === 'primitive' && resource.parent?.kind === 'clone' && !resource.unique;
  const probe = primitivesOf(isAnonymous && resource.parent ? resource.parent : resource)
    .flatMap(({ status }) => status.histories)
    .flatMap((history) =>
      (node === null || history.node === node) && history.node.online ? (history.unavailable ?? []) : [],
    )
    .find((entry) => entry.xml.attributes.on_node !== undefined);
  return probe ? rcText(probe.exit, release) : null;
}
