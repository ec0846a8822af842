/** A graph of the configured and implicit colocations. */

import type { Cluster } from '../model/cluster';
import type { Colocation } from '../model/constraints';
import type { Resource } from '../model/resource';
import { Role } from '../model/role';
import { INFINITY } from '../model/score';
import { compareText } from './ranking';

export interface Link extends Colocation {
  /** The origin of an implicit colocation; absent for a configured one. */
  readonly implied?: 'group' | 'remote';
}

/** The score that makes a bundle's connection prefer, but not require, its container's node. */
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

/** The remote or guest node that a resource's `container` provides. The resource may run only on that node. */
export function nodeInside({ container, remoteNode }: Extract<Resource, { kind: 'primitive' }>) {
  if (!container) return null;
  if (container.remoteNode || remoteNode) return container.remoteNode;
  return container.contents.find((each) => each.remoteNode)?.remoteNode ?? null;
}

const KINDS = ['bundle', 'clone', 'group', 'primitive'];
const isPromotableClone = (resource: Resource): number => Number(resource.kind === 'clone' && resource.promotable);

/** The order in which a resource's colocations are applied, determined by the resource at their other end. */
const byWeight = (a: Resource, b: Resource): number =>
  b.priority - a.priority ||
  KINDS.indexOf(a.kind) - KINDS.indexOf(b.kind) ||
  isPromotableClone(b) - isPromotableClone(a) ||
  compareText(a.id, b.id);

const NONE: readonly Link[] = [];

/** Colocations indexed by one of their two resources. */
class Side {
  readonly #links = new Map<Resource, readonly Link[]>();

  constructor(private readonly partner: (link: Link) => Resource) {}

  of(resource: Resource): readonly Link[] {
    return this.#links.get(resource) ?? NONE;
  }

  /** Inserts a colocation in order. Of two colocations with the same partner, the one added later is applied first. */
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
  /** For each resource, the colocations in which it is the dependent. */
  readonly primaries = new Side((link) => link.primary);
  /** For each resource, the colocations in which it is the primary. */
  readonly dependents = new Side((link) => link.dependent);

  constructor(cluster: Cluster) {
    for (const link of cluster.constraints.colocations) {
      this.add(link);
      if (cluster.release.scheduler.membersBindGroup) this.#addToGroups(link);
    }
    for (const resource of cluster.all) for (const link of impliedBy(resource)) this.add(link);
  }

  /** Makes a member's colocation with a resource outside its group one of the group's too. */
  #addToGroups(link: Link): void {
    const { dependent, primary } = link;
    if (dependent.top === primary.top) return;
    if (dependent.parent?.kind === 'group' && dependent !== dependent.parent.children[0])
      this.primaries.add(dependent.parent, link);
    if (primary.parent?.kind === 'group' && primary !== primary.parent.children.at(-1))
      this.dependents.add(primary.parent, link);
  }

  add(link: Link): void {
    this.primaries.add(link.dependent, link);
    this.dependents.add(link.primary, link);
  }
}
