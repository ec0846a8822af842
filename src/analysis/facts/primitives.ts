import type { World } from '../../world/world';
import type { Element } from '../../world/xml';
import { descendant } from '../../xml/walk';
import { type Cluster, clustersOf } from './clusters';

/** A primitive as it is configured. */
export interface Primitive {
  readonly id: string;
  readonly class: string;
  readonly provider: string | null;
  readonly type: string;
  /** Ids of the group and the clone that hold it, outermost first. */
  readonly parents: readonly string[];
  readonly parameters: Readonly<Record<string, string>>;
  /** The attributes of each `op`. */
  readonly operations: readonly Readonly<Record<string, string>>[];
}

const CONTAINERS = ['group', 'clone', 'master', 'bundle'];

/** The primitives of a CIB, in the order of its configuration. */
export function primitivesIn(cib: Element): Primitive[] {
  const below = ({ children }: Element, parents: readonly string[]): Primitive[] =>
    children.flatMap((child) => {
      if (CONTAINERS.includes(child.name)) return below(child, [...parents, child.attributes.id ?? '']);
      return child.name === 'primitive' ? primitiveOf(child, parents) : [];
    });
  const section = descendant(cib, 'configuration', 'resources');
  return section ? below(section, []) : [];
}

function primitiveOf({ attributes, children }: Element, parents: readonly string[]): Primitive {
  const entries = (name: string) => children.flatMap((set) => (set.name === name ? set.children : []));
  const pairs = entries('instance_attributes').flatMap(({ attributes: { name, value = '' } }) =>
    name === undefined ? [] : [[name, value]],
  );
  return {
    id: attributes.id ?? '',
    class: attributes.class ?? '',
    provider: attributes.provider ?? null,
    type: attributes.type ?? '',
    parents,
    // The first set that has a parameter wins.
    parameters: Object.fromEntries(pairs.reverse()),
    operations: entries('operations').map((op) => op.attributes),
  };
}

export const agentOf = (primitive: Primitive): string =>
  [primitive.class, primitive.provider, primitive.type].filter(Boolean).join(':');

const withoutTrailingSlash = (value?: string) => value?.replace(/(.)\/+$/, '$1');

/**
 * The primitives that a selector names. Its first word is an id (a group's or clone's stands for the members) or an agent,
 * and any further words are parameters: `Filesystem directory=/srv`.
 */
export function select(cib: Element, selector: string): Primitive[] {
  const [name = '', ...pairs] = selector.trim().split(/\s+/);
  const isNamed = (primitive: Primitive) =>
    [primitive.id, ...primitive.parents].includes(name) ||
    `:${agentOf(primitive)}`.toLowerCase().endsWith(`:${name.toLowerCase()}`) ||
    primitive.class === name;
  const has = ({ parameters }: Primitive, pair: string) => {
    const [key = '', ...value] = pair.split('=');
    return (
      Object.hasOwn(parameters, key) && withoutTrailingSlash(parameters[key]) === withoutTrailingSlash(value.join('='))
    );
  };
  return primitivesIn(cib).filter((primitive) => isNamed(primitive) && pairs.every((pair) => has(primitive, pair)));
}

/** The first cluster that has primitives for a selector, and those. */
export function findResources(
  world: World,
  selector: string,
): { cluster: Cluster; primitives: Primitive[] } | undefined {
  return clustersOf(world)
    .map((cluster) => ({ cluster, primitives: select(cluster.cib, selector) }))
    .find(({ primitives }) => primitives.length > 0);
}
