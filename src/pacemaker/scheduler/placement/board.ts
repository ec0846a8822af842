import type { SchedulerFacts } from '../../release/facts/scheduler';
import type { Cluster } from '../model/cluster';
import { isFencingRevocable } from '../model/fencing';
import type { Node, Primitive, Resource } from '../model/resource';
import { Role } from '../model/role';
import { primitivesOf } from '../model/tree';
import { Links } from './links';
import type { Assignment } from './placement';
import type { PlacementEvent } from './report';
import type { ScoreSheet } from './score-sheet';
import { startingScores } from './starting-scores';
import type { Score } from './terms';

export const NOWHERE: Assignment = { node: null, role: Role.Stopped };

/** The placement decisions made so far. Resources are placed one at a time, and each sees the earlier decisions. */
export class Board {
  readonly links: Links;
  /** The placement rules that depend on the release. */
  readonly rules: SchedulerFacts;
  /** The score snapshots and assignments from which the score report is printed. */
  readonly events: PlacementEvent[] = [];
  readonly promotionScores = new Map<Resource, Score>();
  /** Each clone's instances in placement order, or in promotion order once promotion has been decided. */
  readonly rankings = new Map<Resource, readonly Resource[]>();
  /** The current node that each clone instance, or member of a cloned group, is trying to keep. */
  readonly claims = new Map<Primitive, Node | null>();
  /** The resources whose placement is in progress. */
  readonly waiting = new Set<Resource>();
  /** The clones, groups and bundles whose placement is complete. */
  readonly finished = new Set<Resource>();
  /** The node scores before any resource is placed, indexed by resource. */
  readonly startingSheets: readonly ScoreSheet[];
  readonly #sheets: ScoreSheet[];
  readonly #assignments = new Map<Primitive, Assignment>();
  readonly #assignedTo: Primitive[][];
  readonly #free: Map<string, number>[];

  constructor(readonly cluster: Cluster) {
    this.rules = cluster.release.scheduler;
    this.links = new Links(cluster);
    this.startingSheets = startingScores(cluster);
    this.#sheets = [...this.startingSheets];
    this.#assignedTo = cluster.nodes.map(() => []);
    this.#free = cluster.nodes.map((node) => new Map(node.capacity));
  }

  sheet(resource: Resource): ScoreSheet {
    return this.#sheets[resource.index] as ScoreSheet;
  }

  write(resource: Resource, sheet: ScoreSheet): void {
    this.#sheets[resource.index] = sheet;
  }

  /** Applies a change to the node scores of a resource and all its descendants. */
  writeAll(resource: Resource, change: (sheet: ScoreSheet) => ScoreSheet): void {
    this.write(resource, change(this.sheet(resource)));
    for (const child of resource.children) this.writeAll(child, change);
  }

  isSettled(resource: Resource): boolean {
    return resource.kind === 'primitive' ? this.#assignments.has(resource) : this.finished.has(resource);
  }

  assignment(primitive: Primitive): Assignment | undefined {
    return this.#assignments.get(primitive);
  }

  /** The nodes that a resource is assigned to. For a bundle, only the containers count. */
  nodesOf(resource: Resource): Node[] {
    const parts = resource.kind === 'bundle' ? resource.replicas.map((each) => each.container) : primitivesOf(resource);
    const nodes: Node[] = [];
    for (const part of parts) {
      const node = this.#assignments.get(part)?.node;
      if (node && !nodes.includes(node)) nodes.push(node);
    }
    return nodes;
  }

  /** The node that a resource is assigned to; null if it has none or several. */
  nodeOf(resource: Resource): Node | null {
    if (resource.kind === 'primitive') return this.#assignments.get(resource)?.node ?? null;
    const nodes = this.nodesOf(resource);
    return nodes.length === 1 ? (nodes[0] as Node) : null;
  }

  /**
   * A resource's next role, which for a collective is the highest of its children. Before placement, returns its role
   * limit.
   */
  roleOf(resource: Resource): Role {
    if (resource.kind === 'primitive') return this.#assignments.get(resource)?.role ?? roleLimit(resource);
    return Math.max(Role.Unknown, ...resource.children.map((child) => this.roleOf(child))) as Role;
  }

  assign(primitive: Primitive, assignment: Assignment): void {
    this.#assignments.set(primitive, assignment);
    if (!assignment.node) return;
    this.#assignedTo[assignment.node.index]?.push(primitive);
    this.#consume(assignment.node, primitive, 1);
    this.events.push({ kind: 'assignment', resource: primitive, node: assignment.node });
  }

  setRole(primitive: Primitive, role: Role): void {
    const node = this.nodeOf(primitive);
    if (node) this.#assignments.set(primitive, { node, role });
  }

  /** Undoes a resource's assignment and restores its scores, so that it can be placed again. */
  revoke(resource: Resource, sheet: ScoreSheet): void {
    this.write(resource, sheet);
    this.finished.delete(resource);
    if (resource.kind !== 'primitive') return;
    const node = this.nodeOf(resource);
    this.#assignments.delete(resource);
    if (!node) return;
    this.#assignedTo[node.index] = this.assignedTo(node).filter((each) => each !== resource);
    this.#consume(node, resource, -1);
  }

  /** The primitives assigned to a node, in assignment order. */
  assignedTo(node: Node): readonly Primitive[] {
    return this.#assignedTo[node.index] as Primitive[];
  }

  freeCapacity(node: Node): ReadonlyMap<string, number> {
    return this.#free[node.index] as Map<string, number>;
  }

  /** Whether a node is online, counting a remote or guest node whose connection has been assigned to a host. */
  isOnline(node: Node): boolean {
    return node.online || (node.connection !== null && this.nodeOf(node.connection) !== null);
  }

  isLeaving(node: Node): boolean {
    if (node.shuttingDown || !node.connection) return node.shuttingDown;
    const assignment = this.#assignments.get(node.connection);
    return assignment !== undefined && assignment.role <= Role.Stopped;
  }

  isUnclean(node: Node): boolean {
    const { unclean, connection } = node;
    if (!connection || !isFencingRevocable(node)) return unclean !== null;
    return connection.status.failed || this.nodeOf(connection) === null;
  }

  /** Whether a resource is unmanaged. Every resource is if fencing is enabled without a fence device. */
  isLeftAlone(resource: Resource): boolean {
    return resource.unmanaged !== null || (this.cluster.options.stonithEnabled && !this.cluster.hasFenceDevice);
  }

  /** Whether a node can run any resource: it is online, clean, and not in standby, maintenance or shutdown. */
  isUsable(node: Node): boolean {
    return this.isOnline(node) && !node.standby && !node.maintenance && !this.isLeaving(node) && !this.isUnclean(node);
  }

  /** Whether a node is usable and has a non-negative score. */
  isOpen(sheet: ScoreSheet, node: Node): boolean {
    return sheet.scoreOn(node) >= 0 && this.isUsable(node);
  }

  hasOpenNode(sheet: ScoreSheet): boolean {
    return this.cluster.nodes.some((node) => this.isOpen(sheet, node));
  }

  #consume(node: Node, primitive: Primitive, times: number): void {
    const free = this.#free[node.index] as Map<string, number>;
    for (const [name, amount] of primitive.utilization) {
      const left = free.get(name);
      if (left !== undefined) free.set(name, left - times * amount);
    }
  }
}

/** The highest role that `target-role` and failures leave a primitive; Unknown if there is no limit. */
export function roleLimit({ targetRole, status, remoteNode }: Primitive): Role {
  if (remoteNode?.shuttingDown) return Role.Stopped;
  if (targetRole === null || status.roleLimit === null) return targetRole ?? status.roleLimit ?? Role.Unknown;
  return Math.min(targetRole, status.roleLimit) as Role;
}
