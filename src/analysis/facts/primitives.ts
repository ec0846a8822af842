import { weakMemoize } from '../../kernel/memoize';
import { agentName } from '../../pacemaker/display/agent-name';
import type { Cluster as Model } from '../../pacemaker/scheduler/model/cluster';
import type { Agent } from '../../pacemaker/scheduler/model/history';
import type { World } from '../../world/world';
import type { Element } from '../../world/xml';
import { type Cluster, clustersOf } from './clusters';
import { fencedHosts, isSame, parameterIn } from './meaning';
import { lineage, modelOf, writtenPrimitives } from './model';

/** A primitive of the scheduler's model as plain data, which expressions can read and workers can exchange. */
export interface Primitive extends Agent {
  readonly id: string;
  /** Ids of the group, clone or bundle that hold it, outermost first. */
  readonly parents: readonly string[];
  readonly parameters: Readonly<Record<string, string>>;
  /** The attributes of each `op`. */
  readonly operations: readonly Readonly<Record<string, string>>[];
  /** A virtual IP's address. */
  readonly address?: string;
  /** A file system's mount point. */
  readonly directory?: string;
}

const flatten = weakMemoize((model: Model) =>
  writtenPrimitives(model).map((resource): Primitive => {
    const { baseId: id, agent, top, xml, operations } = resource;
    const always = model.parameters(resource, null);
    // A parameter that is set only for some nodes or times has its first value.
    const written = xml.children
      .flatMap((set) => (set.name.endsWith('instance_attributes') ? set.children : []))
      .flatMap(({ attributes: { name, value = '' } }) => (name === undefined ? [] : [[name, value]]));
    return {
      id,
      ...agent,
      parents: (top.kind === 'bundle' ? [top] : lineage(resource).slice(1).reverse()).map(({ baseId }) => baseId),
      parameters: Object.fromEntries([...written.reverse(), ...always]),
      operations: operations.map((op) => op.xml.attributes),
      address: /^IPaddr2?$/.test(agent.type) ? always.get('ip') : undefined,
      directory: agent.type === 'Filesystem' ? withoutTrailingSlash(always.get('directory')) : undefined,
    };
  }),
);

/** The primitives of a CIB, in the order of its configuration. */
export const primitivesIn = (cib: Element): readonly Primitive[] => flatten(modelOf(cib));

export const isReplicatedDatabase = ({ type, parameters }: Primitive): boolean =>
  type === 'pgsql' && /^a?sync$/.test(parameters.rep_mode ?? '');

const withoutTrailingSlash = (value?: string) => value?.replace(/(.)\/+$/, '$1');

/**
 * The primitives that a selector names. Its first word is an id (a group's or clone's stands for the members) or an agent,
 * or several with `|` between them. Any further words are parameters: `Filesystem directory=/srv`.
 */
export function select(cib: Element, selector: string): Primitive[] {
  const [names = '', ...pairs] = selector.trim().split(/\s+/);
  const isNamed = (primitive: Primitive, name: string) =>
    [primitive.id, ...primitive.parents].includes(name) ||
    `:${agentName(primitive)}`.toLowerCase().endsWith(`:${name.toLowerCase()}`) ||
    primitive.class === name;
  const has = ({ parameters }: Primitive, pair: string) => {
    const [key = '', ...value] = pair.split('=');
    return (
      Object.hasOwn(parameters, key) && withoutTrailingSlash(parameters[key]) === withoutTrailingSlash(value.join('='))
    );
  };
  return primitivesIn(cib).filter(
    (primitive) =>
      names.split('|').some((name) => isNamed(primitive, name)) && pairs.every((pair) => has(primitive, pair)),
  );
}

/** A group's members, and then whatever the student has added elsewhere and may have meant for it. */
function meantFor(group: string, primitives: readonly Primitive[], { lab }: World): Primitive[] {
  const members = primitives.filter(({ parents }) => parents.includes(group));
  const added = primitives.filter((each) => !members.includes(each) && !lab?.inherited?.includes(each.id));

  return [...members, ...added];
}

/**
 * The first cluster that has primitives for a selector, and those. A parameter written `name~value` is compared by meaning,
 * `fences~node1` asks for a fence device of exactly that node, and `for~web` leaves out what earlier steps built outside that group.
 */
export function findResources(
  world: World,
  selector: string,
): { cluster: Cluster; primitives: Primitive[] } | undefined {
  const loose = /\s([^\s=~]+)~(\S*)/g;
  const words = [...selector.matchAll(loose)].map(([, name = '', value = '']) => ({ name, value }));
  const group = words.find(({ name }) => name === 'for');
  const fits = ({ class: standard, parameters }: Primitive) =>
    words
      .filter((word) => word !== group)
      .every(({ name, value }) =>
        name === 'fences' && standard === 'stonith'
          ? fencedHosts(parameters) === fencedHosts({ pcmk_host_list: value })
          : isSame(world, parameterIn(parameters, name) ?? '', value),
      );
  return clustersOf(world)
    .map((cluster) => {
      const primitives = select(cluster.cib, selector.replace(loose, '')).filter(fits);
      return { cluster, primitives: group ? meantFor(group.value, primitives, world) : primitives };
    })
    .find(({ primitives }) => primitives.length > 0);
}
