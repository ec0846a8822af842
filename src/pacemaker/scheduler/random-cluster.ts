/** Random clusters for properties of the scheduler, drawn by fast-check. */
import * as fc from 'fast-check';

export interface RandomResource {
  readonly kind: 'primitive' | 'group' | 'clone' | 'promotable';
  /** Number of members; 1 except for groups. */
  readonly members: number;
  readonly stopped: boolean;
  readonly stickiness: number;
}

export interface RandomConstraint {
  /** The index of the dependent or later resource. It is always greater than `first`. */
  readonly later: number;
  readonly first: number;
  readonly kind: 'together' | 'apart' | 'near' | 'order';
}

export interface RandomPreference {
  readonly resource: number;
  readonly node: number;
  readonly score: string;
}

export interface RandomCluster {
  readonly nodes: number;
  readonly resources: readonly RandomResource[];
  readonly constraints: readonly RandomConstraint[];
  readonly preferences: readonly RandomPreference[];
}

/** An event that happens to the cluster between two transitions. */
export type Change =
  | { readonly kind: 'standby'; readonly node: number; readonly on: boolean }
  | { readonly kind: 'leave'; readonly node: number }
  | { readonly kind: 'return'; readonly node: number }
  | { readonly kind: 'target'; readonly resource: number; readonly stopped: boolean }
  /** The next start or monitor of a primitive on a node fails. */
  | { readonly kind: 'fail'; readonly resource: number; readonly node: number; readonly task: 'start' | 'monitor' };

const MOST_NODES = 4;
const MOST_RESOURCES = 6;

const resource = fc.record({
  kind: fc.constantFrom(
    'primitive' as const,
    'primitive' as const,
    'group' as const,
    'clone' as const,
    'promotable' as const,
  ),
  members: fc.integer({ min: 2, max: 3 }),
  stopped: fc.integer({ min: 0, max: 7 }).map((value) => value === 0),
  stickiness: fc.constantFrom(0, 1, 100),
});

const isCloned = ({ kind }: RandomResource): boolean => kind === 'clone' || kind === 'promotable';

const place = fc.integer({ min: 0, max: MOST_RESOURCES - 1 });

export const randomCluster: fc.Arbitrary<RandomCluster> = fc
  .record({
    nodes: fc.integer({ min: 2, max: MOST_NODES }),
    resources: fc.array(resource, { minLength: 1, maxLength: MOST_RESOURCES }),
    pairs: fc.array(
      fc.record({ a: place, b: place, kind: fc.constantFrom('together', 'apart', 'near', 'order', 'order') }),
      { maxLength: 6 },
    ),
    preferences: fc.array(
      fc.record({
        resource: place,
        node: fc.integer({ min: 0, max: MOST_NODES - 1 }),
        score: fc.constantFrom('INFINITY', '-INFINITY', '100', '50'),
      }),
      { maxLength: 6 },
    ),
  })
  .map(({ nodes, resources, pairs, preferences }) => {
    const count = resources.length;
    const constraints = pairs
      .map(({ a, b, kind }) => ({
        later: Math.max(a, b),
        first: Math.min(a, b),
        kind: kind as RandomConstraint['kind'],
      }))
      .filter(({ later, first }) => later < count && later !== first);
    return {
      nodes,
      resources,
      constraints: unique(constraints, ({ later, first, kind }) => `${later} ${first} ${kind === 'order'}`),
      // Clones get only bans, because with a node preference both Pacemaker 2.1.5 and this scheduler can swap instances
      // forever.
      preferences: unique(
        preferences.filter(
          (each) =>
            each.resource < count &&
            each.node < nodes &&
            (each.score === '-INFINITY' || !isCloned(resources[each.resource] as RandomResource)),
        ),
        (each) => `${each.resource} ${each.node}`,
      ),
    };
  });

export const change: fc.Arbitrary<Change> = fc.oneof(
  fc.record({ kind: fc.constant('standby' as const), node: fc.nat(MOST_NODES - 1), on: fc.boolean() }),
  fc.record({ kind: fc.constant('leave' as const), node: fc.nat(MOST_NODES - 1) }),
  fc.record({ kind: fc.constant('return' as const), node: fc.nat(MOST_NODES - 1) }),
  fc.record({ kind: fc.constant('target' as const), resource: place, stopped: fc.boolean() }),
  fc.record({
    kind: fc.constant('fail' as const),
    resource: place,
    node: fc.nat(MOST_NODES - 1),
    task: fc.constantFrom('start' as const, 'monitor' as const),
  }),
);

function unique<T>(items: readonly T[], key: (item: T) => string): T[] {
  return [...new Map(items.map((item) => [key(item), item])).values()];
}

export const nodeName = (index: number): string => `node${index + 1}`;

/** The id by which constraints refer to a resource. */
export const resourceId = (index: number): string => `r${index}`;

/** Ids of the primitives in a resource. */
export function primitiveIds(cluster: RandomCluster, index: number): string[] {
  const { kind, members } = cluster.resources[index] as RandomResource;
  if (kind === 'primitive') return [resourceId(index)];
  if (kind === 'group') return Array.from({ length: members }, (_, member) => `r${index}m${member}`);
  return [`r${index}p`];
}

/** The CIB of a random cluster, with every node online and no resource history. */
export function clusterXml(cluster: RandomCluster): string {
  const nodes = Array.from({ length: cluster.nodes }, (_, index) => index);
  return [
    '<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1">',
    '<configuration><crm_config><cluster_property_set id="o"><nvpair id="o-s" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>',
    `<nodes>${nodes.map((node) => `<node id="${node + 1}" uname="${nodeName(node)}"><instance_attributes id="n${node}"/></node>`).join('')}</nodes>`,
    `<resources>${cluster.resources.map((_, index) => resourceXml(cluster, index)).join('')}</resources>`,
    `<constraints>${cluster.constraints.map(constraintXml).join('')}${cluster.preferences.map(preferenceXml).join('')}</constraints>`,
    '</configuration>',
    `<status>${nodes.map((node) => nodeStateXml(cluster, node)).join('')}</status></cib>`,
  ].join('');
}

function resourceXml(cluster: RandomCluster, index: number): string {
  const { kind, stopped, stickiness } = cluster.resources[index] as RandomResource;
  const id = resourceId(index);
  // Clones keep a stickiness of at least 1, because without it both Pacemaker and this scheduler swap instances
  // forever.
  const held = isCloned(cluster.resources[index] as RandomResource) ? Math.max(1, stickiness) : stickiness;
  const meta = (more: string) =>
    `<meta_attributes id="${id}-m"><nvpair id="${id}-t" name="target-role" value="${stopped ? 'Stopped' : 'Started'}"/>` +
    `<nvpair id="${id}-s" name="resource-stickiness" value="${held}"/>${more}</meta_attributes>`;
  const primitive = (name: string, inside: string) => {
    const roles = kind === 'promotable' ? ['Promoted', 'Unpromoted'] : [''];
    const monitors = roles.map(
      (role, at) =>
        `<op id="${name}-o${at}" name="monitor" interval="${10 + at}s"${role === '' ? '' : ` role="${role}"`}/>`,
    );
    const type = kind === 'promotable' ? 'Stateful' : 'Dummy';
    return `<primitive id="${name}" class="ocf" provider="pacemaker" type="${type}">${inside}<operations>${monitors.join('')}</operations></primitive>`;
  };
  const inner = primitiveIds(cluster, index);
  switch (kind) {
    case 'primitive':
      return primitive(id, meta(''));
    case 'group':
      return `<group id="${id}">${meta('')}${inner.map((name) => primitive(name, '')).join('')}</group>`;
    default: {
      const promotable = kind === 'promotable' ? `<nvpair id="${id}-p" name="promotable" value="true"/>` : '';
      return `<clone id="${id}">${meta(promotable)}${inner.map((name) => primitive(name, '')).join('')}</clone>`;
    }
  }
}

const COLOCATION_SCORES = { together: 'INFINITY', apart: '-INFINITY', near: '200' } as const;

function constraintXml({ later, first, kind }: RandomConstraint): string {
  const id = `${kind}-${later}-${first}`;
  const [dependent, primary] = [resourceId(later), resourceId(first)];
  if (kind === 'order') return `<rsc_order id="${id}" first="${primary}" then="${dependent}" kind="Mandatory"/>`;
  return `<rsc_colocation id="${id}" rsc="${dependent}" with-rsc="${primary}" score="${COLOCATION_SCORES[kind]}"/>`;
}

const preferenceXml = ({ resource: index, node, score }: RandomPreference): string =>
  `<rsc_location id="location-${index}-${node}" rsc="${resourceId(index)}" node="${nodeName(node)}" score="${score}"/>`;

/** The `node_state` of an online node, with a promotion score for each promotable resource. */
function nodeStateXml(cluster: RandomCluster, node: number): string {
  const scores = cluster.resources.flatMap(({ kind }, index) =>
    kind === 'promotable'
      ? primitiveIds(cluster, index).map(
          (id) => `<nvpair id="t${node}-${id}" name="master-${id}" value="${5 + ((node + index) % cluster.nodes)}"/>`,
        )
      : [],
  );
  const attributes = `<transient_attributes id="${node + 1}"><instance_attributes id="t${node}">${scores.join('')}</instance_attributes></transient_attributes>`;
  return `<node_state id="${node + 1}" uname="${nodeName(node)}" in_ccm="true" crmd="online" join="member" expected="member">${attributes}<lrm id="${node + 1}"><lrm_resources/></lrm></node_state>`;
}
