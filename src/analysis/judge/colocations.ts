/** Which services a configuration keeps on one node. */
import type { Element } from '../../world/xml';
import { byId, childNamed, walk } from '../../xml/walk';

interface Placed {
  readonly id: string;
  readonly kind: 'single' | 'clone' | 'promotable';
}

/** For each place, the places that mandatory colocations put on its node. A place is a service or a promoted role. */
export type Colocations = ReadonlyMap<string, ReadonlySet<string>>;

export const promotedOf = (id: string): string => `${id} promoted`;

/** Where a service does its work: a promotable clone does it in its promoted instance. */
export const placeOf = ({ id, kind }: Placed): string => (kind === 'promotable' ? promotedOf(id) : id);

export const isKeptWith = (colocations: Colocations, place: string, other: string): boolean =>
  place === other || (colocations.get(place)?.has(other) ?? false);

type End = readonly [resource: string | undefined, role: string | undefined];

const isMandatory = (score = '') => /^\+?INFINITY$/i.test(score) || Number(score) >= 1_000_000;

export function colocationsIn(configuration: Element, services: readonly Placed[]): Colocations {
  const tops = childNamed(configuration, 'resources')?.children ?? [];
  const tags = childNamed(configuration, 'tags');
  const placesOf = ([resource = '', role = '']: End): string[] => {
    const tagged = (tags && byId(tags, resource)?.children.map(({ attributes }) => attributes.id)) ?? [resource];
    return tops
      .filter((top) => [...walk(top)].some(({ attributes }) => tagged.includes(attributes.id)))
      .map(({ attributes: { id = '' } }) => (/^(promoted|master)$/i.test(role) ? promotedOf(id) : id));
  };
  const isEverywhere = (place: string) => services.some(({ id, kind }) => id === place && kind !== 'single');
  const edges = services.flatMap(({ id, kind }) => (kind === 'promotable' ? [[promotedOf(id), id]] : []));
  for (const [dependent, primary] of (childNamed(configuration, 'constraints')?.children ?? []).flatMap(pairsOf)) {
    for (const from of placesOf(dependent))
      for (const to of placesOf(primary)) {
        edges.push([from, to]);
        // Two resources that each run beside some instance of a clone need not share a node.
        if (!isEverywhere(to)) edges.push([to, from]);
      }
  }
  const reachedFrom = (start: string) => {
    const reached = new Set([start]);
    for (const place of reached) for (const [from, to = ''] of edges) if (from === place) reached.add(to);
    return reached;
  };
  return new Map([...new Set(edges.map(([from = '']) => from))].map((place) => [place, reachedFrom(place)]));
}

/** The dependent comes first. */
function pairsOf({ name, attributes, children }: Element): (readonly [End, End])[] {
  if (name !== 'rsc_colocation' || !isMandatory(attributes.score)) return [];
  if (attributes.rsc !== undefined)
    return [
      [
        [attributes.rsc, attributes['rsc-role']],
        [attributes['with-rsc'], attributes['with-rsc-role']],
      ],
    ];
  const sets = children.filter((set) => set.name === 'resource_set');
  const endsOf = (set?: Element) => set?.children.map((ref): End => [ref.attributes.id, set.attributes.role]) ?? [];
  return sets.flatMap((set, at) => {
    const ends = endsOf(set);
    const isSequential = !/^(false|off|no|n|0)$/i.test(set.attributes.sequential ?? '');
    return [
      ...(isSequential ? ends.slice(1).map((end, before) => [end, ends[before] as End] as const) : []),
      ...ends.flatMap((end) => endsOf(sets[at + 1]).map((next) => [end, next] as const)),
    ];
  });
}
