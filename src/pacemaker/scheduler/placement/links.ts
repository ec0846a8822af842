/** The colocations, configured and implied, as a graph. */

import type { Cluster } from '../model/cluster';
import type { Colocation } from '../model/constraints';
import type { Resource } from '../model/resource';
import { Role } from '../model/role';
import { INFINITY } from '../model/score';
import { compareText } from './ranking';

export interface Link extends Colocation {
  /** What implies it, if it is not configured. */
  readonly implied?: 'group' | 'remote';
}

/** A bundle's connection may run on another node than its container, but would rather not. */
const NEAR_CONTAINER = 10_000;

function implied(kind: 'group' | 'remote', dependent: Resource, primary: Resource, score = INFINITY): Link {
  const anyRole = { dependentRole: Role.Unknown, primaryRole: Role.Unknown };
  const influence = kind === 'remote' || dependent.critical;
  return { source: '', implied: kind, dependent, primary, score, ...anyRole, nodeAttribute: '#uname', influence };
}

export const withHost = (connection: Resource, hostConnection: Resource): Link =>
  implied('remote', connection, hostConnection);

function impliedBy(resource: Resource): Link[] {
  switch (resource.kind) {
    case 'group':
      if (!resource.colocated) return [];
      return resource.children
        .slice(1)
        .map((member, at) => implied('group', member, resource.children[at] as Resource));
    case 'bundle':
      return resource.replicas.flatMap(({ ip, container }) => (ip ? [implied('remote', ip, container)] : []));
    case 'primitive': {
      const { container } = resource;
      if (!container || resource.unmanaged || nodeInside(resource)) return [];
      return [implied('remote', resource, container, resource.top.kind === 'bundle' ? NEAR_CONTAINER : INFINITY)];
    }
    default:
      return [];
  }
}

/** The remote or guest node that a resource's `container` stands for, which is then the only place for it. */
export function nodeInside({ container, remoteNode }: Extract<Resource, { kind: 'primitive' }>) {
  if (!container) return null;
  if (container.remoteNode || remoteNode) return container.remoteNode;
  return container.contents.find((each) => each.remoteNode)?.remoteNode ?? null;
}

const KINDS = ['bundle', 'clone', 'group', 'primitive'];
const isPromotableClone = (resource: Resource): number => Number(resource.kind === 'clone' && resource.promotable);

/** The order in which a resource's partners are heard. */
const byWeight = (a: Resource, b: Resource): number =>
  b.priority - a.priority ||
  KINDS.indexOf(a.kind) - KINDS.indexOf(b.kind) ||
  isPromotableClone(b) - isPromotableClone(a) ||
  compareText(a.id, b.id);

const NONE: readonly Link[] = [];

/** The links that have a resource at one end. */
class Side {
  readonly #links = new Map<Resource, readonly Link[]>();

  constructor(private readonly partner: (link: Link) => Resource) {}

  of(resource: Resource): readonly Link[] {
    return this.#links.get(resource) ?? NONE;
  }

  /** Of two links with the same partner, the later one is heard first. */
  add(resource: Resource, link: Link): void {
    const links = this.of(resource).slice();
    const at = links.findIndex((each) => byWeight(this.partner(link), this.partner(each)) <= 0);
    links.splice(at < 0 ? links.length : at, 0, link);
    this.#links.set(resource, links);
  }

  move(from: Resource, to: Resource): void {
    for (const link of this.of(from)) this.add(to, link);
    this.#links.delete(from);
  }
}

export class Links {
  /** To the resources that a resource depends on. */
  readonly primaries = new Side((link) => link.primary);
  /** From the resources that depend on a resource. */
  readonly dependents = new Side((link) => link.dependent);

  constructor(cluster: Cluster) {
    for (const link of cluster.constraints.colocations) this.add(link);
    for (const resource of cluster.all) for (const link of impliedBy(resource)) this.add(link);
  }

  add(link: Link): void {
    this.primaries.add(link.dependent, link);
    this.dependents.add(link.primary, link);
  }
}
