import type { Element } from '../../world/xml';
import { descendant, walk } from '../../xml/walk';
import { isFalse } from './clusters';
import { primitivesIn } from './primitives';

type Edge = readonly [first: string, then: string];

const chain = (ids: readonly string[]): Edge[] => ids.slice(1).map((id, at) => [ids[at] as string, id]);
const pairs = (firsts: readonly string[], thens: readonly string[]): Edge[] =>
  firsts.flatMap((first) => thens.map((then): Edge => [first, then]));
const idsOf = (elements: readonly Element[]) => elements.map(({ attributes }) => attributes.id ?? '');
const isStart = (action = 'start') => action === 'start' || action === 'promote';

/** Whether one primitive must have started before another may: by groups, order constraints and sets, also through others. */
export function startsBefore(cib: Element, first: string, then: string): boolean {
  const primitives = primitivesIn(cib);
  const members = (id: string) =>
    primitives.flatMap((each) => ([each.id, ...each.parents].includes(id) ? each.id : []));
  const configured = [...walk(descendant(cib, 'configuration') ?? cib)];
  const edges = configured
    .flatMap((element) => (element.name === 'group' ? groupEdges(element) : constraintEdges(element)))
    .flatMap(([before, after]) => pairs(members(before), members(after)));
  const later = new Set([first]);
  for (const id of later) for (const [before, after] of edges) if (before === id) later.add(after);
  return first !== then && later.has(then);
}

function groupEdges({ children }: Element): Edge[] {
  const meta = children.flatMap((set) => (set.name === 'meta_attributes' ? set.children : []));
  const isOrdered = !meta.some(({ attributes }) => attributes.name === 'ordered' && isFalse(attributes.value));
  return isOrdered ? chain(idsOf(children.filter(({ name }) => name === 'primitive'))) : [];
}

function constraintEdges({ name, attributes, children }: Element): Edge[] {
  const { kind = attributes.score === '0' ? 'Optional' : 'Mandatory', first, then } = attributes;
  if (name !== 'rsc_order' || kind !== 'Mandatory') return [];
  if (first !== undefined && then !== undefined)
    return isStart(attributes['first-action']) && isStart(attributes['then-action']) ? [[first, then]] : [];
  const sets = children.filter((set) => set.name === 'resource_set' && isStart(set.attributes.action));
  return sets.flatMap((set, at) => [
    ...(isFalse(set.attributes.sequential) ? [] : chain(idsOf(set.children))),
    ...(isFalse(set.attributes['require-all']) ? [] : pairs(idsOf(set.children), idsOf(sets[at + 1]?.children ?? []))),
  ]);
}
