import { rcText } from '../exit-status';
import type { Node, Resource } from '../scheduler/model/resource';
import { primitivesOf } from '../scheduler/model/tree';

/** `not installed`: what a probe has said against running the resource on the node, or on any node. Entries too old to name their node are not shown. */
export function failedProbeText(resource: Resource, node: Node | null): string | null {
  // The instances of an anonymous clone are interchangeable, so a probe's history may lie with any of them.
  const isAnonymous = resource.kind === 'primitive' && resource.parent?.kind === 'clone' && !resource.unique;
  const probe = primitivesOf(isAnonymous && resource.parent ? resource.parent : resource)
    .flatMap(({ status }) => status.histories)
    .flatMap((history) =>
      (node === null || history.node === node) && history.node.online ? (history.unavailable ?? []) : [],
    )
    .find((entry) => entry.xml.attributes.on_node !== undefined);
  return probe ? rcText(probe.exit) : null;
}
