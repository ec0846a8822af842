/** Analysis reads a CIB through the scheduler, so that defaults, templates and inheritance count as they do in Pacemaker. */
import { weakMemoize } from '../../kernel/memoize';
import type { Cluster } from '../../pacemaker/scheduler/model/cluster';
import type { Primitive, Resource } from '../../pacemaker/scheduler/model/resource';
import { cloneOf } from '../../pacemaker/scheduler/model/tree';
import { readStatus } from '../../pacemaker/scheduler/state';
import type { Element } from '../../world/xml';
import { childNamed, walk } from '../../xml/walk';

const isDated = (set: Element): boolean =>
  /_attributes$|_property_set$/.test(set.name) && [...walk(set)].some(({ name }) => name === 'date_expression');

/** Renames the sets that apply only at times, so that the scheduler passes over them. */
const undated = (element: Element): Element =>
  isDated(element)
    ? { ...element, name: `dated_${element.name}` }
    : { ...element, children: element.children.map(undated) };

const read = weakMemoize((configuration: Element) =>
  readStatus({ name: 'cib', attributes: {}, children: [undated(configuration)] }, 0),
);

/** What a CIB, or its `configuration` element, sets at all times. It has no status, so it outlasts most changes of a CIB. */
export const modelOf = (cib: Element): Cluster => read(childNamed(cib, 'configuration') ?? cib);

/** The primitives as they are written: one for all instances of a clone, and none that Pacemaker adds itself. */
export const writtenPrimitives = ({ all }: Cluster): Primitive[] =>
  all.filter(
    (each): each is Primitive => each.kind === 'primitive' && !each.top.orphan && !each.instance && !isImplicit(each),
  );

const isImplicit = (primitive: Primitive): boolean =>
  primitive.remoteNode?.kind === 'guest' || (primitive.top.kind === 'bundle' && !cloneOf(primitive));

/** A resource and those that hold it, innermost first. */
export const lineage = (resource: Resource): Resource[] => [
  resource,
  ...(resource.parent ? lineage(resource.parent) : []),
];
