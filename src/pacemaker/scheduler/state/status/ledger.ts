/** Collects the conclusions drawn from the status section, each with its cause. */

import type { Ban } from '../../model/cluster';
import type { HistoryEntry } from '../../model/history';
import type {
  Demand,
  Failure,
  FenceCause,
  History,
  Node,
  Primitive,
  Resource,
  Status,
  UnmanagedCause,
} from '../../model/resource';
import { Role } from '../../model/role';
import { primitivesOf } from '../../model/tree';
import { isTrue } from '../../values/interval';
import type { Configuration } from '../configuration';
import { blankStatus, NO_HISTORY } from '../configuration/resources';
import type { Draft } from '../reader';
import { FailCounts } from './fail-counts';

type Open<T> = T extends readonly (infer Item)[] ? Item[] : T extends ReadonlySet<infer Item> ? Set<Item> : T;

/** A mutable version of `Status`. */
type OpenStatus = { -readonly [Key in keyof Status]: Open<Status[Key]> };

const edit = <T>(value: T): Draft<T> => value;

export class Ledger {
  readonly failures: Failure[] = [];
  readonly bans: Ban[] = [];
  readonly demands: Demand[] = [];
  readonly failCounts: FailCounts;
  readonly hasQuorum: boolean;
  readonly hasFenceDevice: boolean;

  constructor(
    readonly configuration: Configuration,
    /** Whether the CIB is a saved copy, whose passwords may have been removed. */
    readonly sanitized: boolean,
  ) {
    const { reader, options, tree } = configuration;
    this.failCounts = new FailCounts(reader.now);
    this.hasQuorum = isTrue(reader.cib.attributes['have-quorum']);
    this.hasFenceDevice =
      options.haveWatchdog || tree.all.some((each) => each.kind === 'primitive' && each.isFenceDevice);
  }

  /** Returns a resource's mutable status. Resources share one blank status until their first change. */
  status(resource: Primitive): OpenStatus {
    if (resource.status === NO_HISTORY) edit(resource).status = blankStatus();
    return resource.status as OpenStatus;
  }

  file(history: History): void {
    this.status(history.resource).histories.push(history);
    (history.node.histories as History[]).push(history);
  }

  /**
   * Adds a failure to the failed actions list once. The history holds two entries for a failure that is also the latest
   * result.
   */
  list(failure: Failure): void {
    const isListed = this.failures.some(({ node, entry }) => node === failure.node && entry.key === failure.entry.key);
    if (!isListed) this.failures.push(failure);
  }

  ban(
    resource: Resource,
    node: Node | null,
    cause: Ban['cause'],
    source: string | null = null,
    role: Role = Role.Unknown,
  ): void {
    this.bans.push({ resource, node, role, cause, source });
  }

  demand(
    task: Demand['task'],
    resource: Primitive,
    node: Node,
    cause: Demand['cause'],
    entry: HistoryEntry | null = null,
  ): void {
    const demand = { task, resource, node, cause, entry };
    this.demands.push(demand);
    this.status(resource).demands.push(demand);
  }

  activate(resource: Primitive, node: Node): void {
    const { activeOn } = this.status(resource);
    if (activeOn.includes(node)) return;
    activeOn.push(node);
    (node.active as Primitive[]).push(resource);
    if (node.maintenance) edit(resource).unmanaged ??= 'node-maintenance';
    if (activeOn.length < 2 || resource.multipleActive !== 'block' || resource.unmanaged) return;
    const { parent } = resource;
    const affected = parent?.kind === 'group' && parent.multipleActive === 'block' ? parent : resource;
    for (const each of primitivesOf(affected)) this.block(each, 'multiple-active');
  }

  /** Marks a resource as failed and in need of a stop. */
  markFailed(resource: Primitive): void {
    const status = this.status(resource);
    status.failed = true;
    status.mustStop = true;
  }

  block(resource: Primitive, cause: UnmanagedCause): void {
    edit(resource).blocked = true;
    edit(resource).unmanaged ??= cause;
  }

  standBy(node: Node): void {
    edit(node).standby = 'on-fail';
  }

  /**
   * Marks a node for fencing, keeping the first cause. For a guest, its container is marked as failed instead, which
   * restarts it.
   */
  fence(node: Node, cause: FenceCause): void {
    const { connection } = node;
    const machine = connection?.container;
    if (machine ? machine.status.failed || machine.unmanaged : node.unclean) return;
    if (machine) this.markFailed(machine);
    else edit(node).unclean = cause;
    if (connection) edit(node).needsReset = true;
    this.configuration.reader.findings.push({ kind: 'fencing', node, cause, possible: this.canFence(node) });
  }

  canFence(node: Node): boolean {
    const machine = node.connection?.container;
    if (machine) return machine.status.activeOn.every((host) => host.online || this.canFence(host));
    const { stonithEnabled, noQuorumPolicy } = this.configuration.options;
    const isInPartition =
      node.online || (node.unclean !== null && node.connection?.status.activeOn.some((host) => host.online) === true);
    return stonithEnabled && this.hasFenceDevice && (this.hasQuorum || noQuorumPolicy === 'ignore' || isInPartition);
  }
}
