/** Computes each resource's initial node scores, from everything that does not depend on other resources' placement. */

import { descendant } from '../../../xml/walk';
import type { Ban, Cluster } from '../model/cluster';
import type { Location } from '../model/constraints';
import type { Node, Primitive, Resource } from '../model/resource';
import { Role } from '../model/role';
import { addScores, INFINITY, parseScore } from '../model/score';
import { isTrue } from '../values/interval';
import { nodeInside } from './links';
import { ScoreSheet } from './score-sheet';
import { type Source, source, type TermKind } from './terms';

type Change = (sheet: ScoreSheet) => ScoreSheet;
/** A scoring rule. It calls `enter` with each resource that it affects and the change to that resource's scores. */
type Rule = (cluster: Cluster, enter: (resource: Resource, change: Change) => void) => void;

export function withParts(resource: Resource): Resource[] {
  const all = [resource];
  for (const child of resource.children) all.push(...withParts(child));
  return all;
}

export const isBundleNode = (node: Node): boolean => node.connection?.top.kind === 'bundle';
const isRemote = (node: Node): boolean => node.connection !== null;

/** A node's base score when it becomes an allowed node because of a resource's status rather than a constraint. */
export const baseScoreOf = (node: Node): number =>
  isBundleNode(node) || !node.online || node.shuttingDown ? -INFINITY : node.score;

const withCandidates = (sheet: ScoreSheet, where: (node: Node) => boolean): ScoreSheet =>
  sheet.admit(source('node'), (node) => (sheet.on(node) === undefined && where(node) ? baseScoreOf(node) : undefined));

const banned =
  (why: Source, where: (node: Node) => boolean): Change =>
  (sheet) =>
    withCandidates(sheet, where).ban(why, where);

const everywhere = (): boolean => true;

/**
 * Allows every node unless the cluster is opt-in. A bundle's guest nodes are excluded, although one that is listed in
 * the `nodes` section counts as an ordinary node for resources defined before the bundle.
 */
const candidates: Rule = (cluster, enter) => {
  const listed = new Set(
    descendant(cluster.cib, 'configuration', 'nodes')?.children.map((xml) => xml.attributes.uname),
  );
  const closed = new Set(
    cluster.nodes.filter((node) => !listed.has(node.name) && (isBundleNode(node) || node.connection?.orphan)),
  );
  const openSheet = () =>
    ScoreSheet.blank(cluster.nodes).admit(source('node'), (node) => (closed.has(node) ? undefined : node.score));
  const listsBundleNodes = cluster.nodes.some((node) => isBundleNode(node) && !closed.has(node));
  let open = openSheet();
  // The order of definition matters only if there are bundles.
  for (const resource of cluster.resources.some(({ kind }) => kind === 'bundle')
    ? inOrderOfDefinition(cluster)
    : cluster.all) {
    const node = resource.kind === 'primitive' ? resource.remoteNode : null;
    if (node && isBundleNode(node)) {
      closed.add(node);
      open = openSheet();
    }
    if (!cluster.options.symmetricCluster && node?.kind !== 'guest') continue;
    const isForeign = (each: Node) => isBundleNode(each) && each.connection?.top !== resource.top;
    enter(resource, () => (listsBundleNodes ? open.ban(source('remote'), isForeign) : open));
  }
};

/** All resources in configuration order. A bundle comes after its clone and its replicas. */
function inOrderOfDefinition({ cib, resources }: Cluster): Resource[] {
  const positions = new Map(
    descendant(cib, 'configuration', 'resources')?.children.map((xml, at) => [xml.attributes.id, at]),
  );
  const position = ({ id }: Resource) => positions.get(id) ?? positions.size;
  return [...resources]
    .sort((a, b) => position(a) - position(b))
    .flatMap((top) => {
      if (top.kind !== 'bundle') return withParts(top);
      return [...(top.clone ? [top.clone] : []), ...top.children.filter((part) => part !== top.clone), top];
    });
}

/** Restricts each instance of a bundle's primitive to its own replica's guest node. */
const bundleNodes: Rule = (cluster, enter) => {
  for (const bundle of cluster.resources) {
    if (bundle.kind !== 'bundle' || !bundle.clone) continue;
    const own = new Set(bundle.replicas.map(({ connection }) => connection?.remoteNode));
    enter(
      bundle.clone,
      banned(source('remote'), (node) => own.has(node)),
    );
    for (const { connection, instance } of bundle.replicas) {
      if (connection) enter(connection, (sheet) => sheet.ban(source('remote'), (node) => node.kind !== 'cluster'));
      if (!instance) continue;
      const home = (node: Node) => (node === connection?.remoteNode ? 500 : undefined);
      enter(instance, () => ScoreSheet.blank(cluster.nodes).admit(source('remote'), home));
    }
  }
};

const BAN_TERMS: Record<Ban['cause'], TermKind> = {
  'migration-threshold': 'failures',
  'failed-stop': 'failed-operation',
  'on-fail': 'failed-operation',
  'hard-failure': 'hard-failure',
  orphan: 'orphan',
  ticket: 'ticket',
};

export const banSource = (ban: Ban): Source => source(BAN_TERMS[ban.cause], ban.source);

const bans: Rule = (cluster, enter) => {
  for (const ban of cluster.bans) {
    if (ban.role === Role.Promoted) continue;
    const change = banned(banSource(ban), ban.node ? (node) => node === ban.node : everywhere);
    for (const part of ban.cause === 'on-fail' && !ban.node ? [ban.resource] : withParts(ban.resource))
      enter(part, change);
  }
};

const multipleActive: Rule = (cluster, enter) => {
  for (const resource of cluster.all) {
    if (resource.kind !== 'primitive' || resource.multipleActive !== 'stop_only' || resource.unmanaged) continue;
    if (resource.status.activeOn.length > 1) enter(resource, banned(source('multiple-active'), everywhere));
  }
};

const stickiness: Rule = (cluster, enter) => {
  for (const resource of cluster.all) {
    if (resource.kind !== 'primitive') continue;
    const { activeOn } = resource.status;
    if (resource.unmanaged) {
      const held = heldOn(resource);
      const isHeld = (node: Node) => held.includes(node);
      enter(resource, (sheet) =>
        withCandidates(sheet, isHeld).add(source('unmanaged'), (node) => (isHeld(node) ? INFINITY : undefined)),
      );
    } else if (resource.stickiness !== 0 && activeOn.length === 1) {
      const mode = cluster.options.symmetricCluster ? 'admit' : 'add';
      enter(resource, (sheet) =>
        sheet[mode](source('stickiness'), (node) => (node === activeOn[0] ? resource.stickiness : undefined)),
      );
    }
  }
};

/** The nodes that an unmanaged resource is pinned to: those on which it was found active after it became unmanaged. */
function heldOn({ unmanaged, status }: Primitive): readonly Node[] {
  if (unmanaged === 'multiple-active' || unmanaged === 'ticket') return [];
  const isCause = (node: Node) =>
    unmanaged === 'node-maintenance'
      ? node.maintenance
      : status.histories.some((history) => history.node === node && history.failure?.onFail === 'block');
  const isByStatus = unmanaged === 'node-maintenance' || unmanaged === 'failure';
  return status.activeOn.slice(isByStatus ? Math.max(0, status.activeOn.findIndex(isCause)) : 0);
}

/**
 * Lists a resource and the descendants that its location constraints affect. The flag is true if the descendant gets
 * the score, and false if the node only becomes allowed.
 */
function reach(resource: Resource, counts = true, reached: [Resource, boolean][] = []): [Resource, boolean][] {
  reached.push([resource, counts]);
  if (resource.kind === 'bundle')
    for (const { container, ip } of resource.replicas) {
      reach(container, counts, reached);
      if (ip) reach(ip, counts, reached);
    }
  else
    for (const part of resource.children)
      reach(part, counts && (resource.kind !== 'group' || part === resource.children[0]), reached);
  return reached;
}

function prefer(resource: Resource, why: Source, scores: ReadonlyMap<Node, number>, enter: Parameters<Rule>[1]): void {
  for (const [part, counts] of reach(resource))
    enter(part, (sheet) => sheet.admit(why, (node) => (counts || !scores.has(node) ? scores.get(node) : 0)));
}

const locations: Rule = (cluster, enter) => {
  for (const location of [...cluster.constraints.locations].reverse())
    if (location.role !== Role.Promoted)
      prefer(location.resource, source('location', location.source), location.scores, enter);
};

function healthOf({ options }: Cluster, node: Node): number {
  let health = options.nodeHealthStrategy === 'progressive' ? options.nodeHealthBase : 0;
  for (const [name, value] of node.attributes)
    if (name.startsWith('#health')) health = addScores(health, parseScore(value, options.healthScores));
  return health;
}

const health: Rule = (cluster, enter) => {
  if (['none', 'custom'].includes(cluster.options.nodeHealthStrategy)) return;
  const all = cluster.nodes.map((node) => [node, healthOf(cluster, node)] as const).filter(([, score]) => score !== 0);
  const [any, good] = [new Map(all), new Map(all.filter(([, score]) => score > 0))];
  for (const resource of cluster.resources)
    prefer(resource, source('health'), isTrue(resource.meta.get('allow-unhealthy-nodes')) ? good : any, enter);
};

/** Whether a location constraint covers a node for `resource-discovery`. Constraints on the promoted role never do. */
export const namesNode = ({ role, scores }: Location, node: Node): boolean =>
  role !== Role.Promoted && scores.has(node);

const exclusiveDiscovery: Rule = (cluster, enter) => {
  const exclusive = cluster.constraints.locations.filter(
    ({ discovery, resource }) => discovery === 'exclusive' && !resource.parent,
  );
  const named = new Map<Resource, Location[]>();
  for (const location of exclusive)
    for (const [part] of reach(location.resource)) named.set(part, [...(named.get(part) ?? []), location]);
  for (const [resource, locations] of named)
    enter(resource, (sheet) =>
      sheet.ban(source('discovery'), (node) => !locations.some((each) => namesNode(each, node))),
    );
};

const shutdownLocks: Rule = (cluster, enter) => {
  for (const resource of cluster.all) {
    const lock = resource.kind === 'primitive' && resource.status.lock;
    if (lock)
      enter(
        resource,
        banned(source('shutdown-lock'), (node) => node !== lock.node),
      );
  }
};

/**
 * Keeps connections, guest VMs and fence devices on cluster nodes, and confines a resource whose container is a guest
 * to that guest.
 */
const remoteNodes: Rule = (cluster, enter) => {
  if (!cluster.nodes.some(isRemote)) return;
  const offRemotes: Change = (sheet) => sheet.ban(source('remote'), isRemote);
  for (const resource of cluster.all) {
    if (resource.kind !== 'primitive' || resource.unmanaged) continue;
    if (resource.remoteNode || resource.isFenceDevice) enter(resource, offRemotes);
    if (resource.remoteNode && resource.container && resource.top.kind !== 'bundle')
      enter(resource.container, offRemotes);
    const home = nodeInside(resource);
    if (home) enter(resource, (sheet) => sheet.ban(source('remote'), (node) => node !== home));
  }
};

const RULES = [
  candidates,
  bundleNodes,
  bans,
  multipleActive,
  health,
  locations,
  stickiness,
  exclusiveDiscovery,
  shutdownLocks,
  remoteNodes,
];

/** The initial node scores of all resources, by resource index. */
export const startingScores = (cluster: Cluster): ScoreSheet[] => scoresBy(RULES, cluster);

/** The initial node scores without the bans that result from failures or other status. */
export const scoresDespiteFailures = (cluster: Cluster): ScoreSheet[] =>
  scoresBy(
    RULES.filter((rule) => rule !== bans),
    cluster,
  );

function scoresBy(rules: readonly Rule[], cluster: Cluster): ScoreSheet[] {
  const blank = ScoreSheet.blank(cluster.nodes);
  const sheets = cluster.all.map(() => blank);
  for (const rule of rules)
    rule(cluster, ({ index }, change) => {
      sheets[index] = change(sheets[index] as ScoreSheet);
    });
  return sheets;
}
