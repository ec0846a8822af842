/** Bundles and guest nodes need containers and virtual machines on the nodes, which a rehearsal doesn't have. */
import { entryOf } from '../../../kernel/records';
import type { Cluster } from '../../../pacemaker/scheduler/model/cluster';
import type { Element } from '../../../world/xml';
import { walk } from '../../../xml/walk';

const REFERENCES = ['rsc', 'with-rsc', 'first', 'then'];
const LISTS = ['resource_set', 'tag', 'rsc_location', 'rsc_colocation', 'rsc_order', 'rsc_ticket'];

/** A copy of the CIB without them, and without what refers to them. A guest's machine stays, as a plain resource. */
export function withoutContainers({ cib, all, nodes }: Cluster): { cib: Element; bundles: string[]; guests: string[] } {
  const bundles = all.filter(({ kind }) => kind === 'bundle');
  const guests = nodes.filter(({ kind }) => kind === 'guest');
  const resources = all.filter(({ top, id }) => top.kind === 'bundle' || guests.some(({ name }) => name === id));
  const gone = new Set(resources.flatMap(({ id, baseId }) => [id, baseId]));
  const isGone = ({ name, attributes }: Element): boolean => {
    const { id = '', uname = id } = attributes;
    if (name === 'node' || name === 'node_state') return guests.some((guest) => guest.name === uname);
    if (name === 'nvpair') return attributes.name === 'remote-node';
    if (['bundle', 'lrm_resource', 'resource_ref', 'obj_ref'].includes(name)) return gone.has(id);
    return REFERENCES.some((reference) => gone.has(entryOf(attributes, reference) ?? ''));
  };
  const hasMembers = (list: Element) => [...walk(list)].some(({ name }) => /^(resource|obj)_ref$/.test(name));
  const pruned = (from: Element): Element[] => {
    if (isGone(from)) return [];
    const made = { ...from, attributes: { ...from.attributes }, children: from.children.flatMap(pruned) };
    if (!LISTS.includes(from.name) || !hasMembers(from) || hasMembers(made)) return [made];
    // Tags come after the constraints that use them, hence the second pass.
    if (from.name === 'tag') gone.add(from.attributes.id ?? '');
    return [];
  };
  return {
    cib: pruned(cib).flatMap(pruned)[0] as Element,
    bundles: bundles.map(({ id }) => id),
    guests: guests.filter(({ connection }) => connection?.top.kind !== 'bundle').map(({ name }) => name),
  };
}
