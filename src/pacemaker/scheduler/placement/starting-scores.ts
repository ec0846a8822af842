/** The scores that each resource has before any is placed: all that does not depend on where the others go. */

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
/** A rule names the resources that it concerns, and what it does to their sheets. */
type Rule = (cluster: Cluster, enter: (resource: Resource, change: Change) => void) => void;

export function withParts(resource: Resource): Resource[] {
  const all = [resource];
  for (const child of resource.children) all.push(...withParts(child));
  return all;
}

export const isBundleNode = (node: Node): boolean => node.connection?.top.kind === 'bundle';
const isRemote = (node: Node): boolean => node.connection !== null;

/** The score that a node brings along when a resource's status, and no constraint, makes it a candidate. */
export const standingOf = (node: Node): number =>
  isBundleNode(node) || !node.online || node.shuttingDown ? -INFINITY : node.score;

const withCandidates = (sheet: ScoreSheet, where: (node: Node) => boolean): ScoreSheet =>
  sheet.admit(source('node'), (node) => (sheet.on(node) === undefined && where(node) ? standingOf(node) : undefined));

const banned =
  (why: Source, where: (node: Node) => boolean): Change =>
  (sheet) =>
    withCandidates(sheet, where).ban(why, where);

const everywhere = (): boolean => true;

/**
 * Every node is a candidate, unless the cluster is opt-in. The node of a bundle's replica is none, except that one which
 * is listed among the nodes passes for an ordinary node until the bundle defines it.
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
  // Only bundles make the order matter.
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

/** As configured. A bundle is complete after its clone and its replicas. */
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

/** A bundle's primitive runs on the nodes of its replicas, one instance on each. */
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

const staying: Rule = (cluster, enter) => {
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

/** The nodes that an unmanaged resource is held on: those where it was found active when it was unmanaged already. */
function heldOn({ unmanaged, status }: Primitive): readonly Node[] {
  if (unmanaged === 'multiple-active' || unmanaged === 'ticket') return [];
  const isCause = (node: Node) =>
    unmanaged === 'node-maintenance'
      ? node.maintenance
      : status.histories.some((history) => history.node === node && history.failure?.onFail === 'block');
  const isByStatus = unmanaged === 'node-maintenance' || unmanaged === 'failure';
  return status.activeOn.slice(isByStatus ? Math.max(0, status.activeOn.findIndex(isCause)) : 0);
}

/** The parts of a resource that a location score reaches, and whether they get it or only become candidates. */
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

/** For `resource-discovery`, a constraint on the promoted role names no node. */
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

/** Connections, the machines of guests and fence devices need a cluster node. What has a guest as its container runs there. */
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
  staying,
  exclusiveDiscovery,
  shutdownLocks,
  remoteNodes,
];

/** By the index of the resource. */
export const startingScores = (cluster: Cluster): ScoreSheet[] => scoresBy(RULES, cluster);

/** The same without the bans that follow from failures. */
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
