import type { Element } from '../../../world/xml';
import type { Release } from '../../release/types';
import type { Constraints, Ticket } from './constraints';
import type { Finding } from './findings';
import type { DefinitionChange, HistoryEntry, OnFail } from './history';
import type { ClusterOptions } from './options';
import type { ConfiguredOperation, Demand, Failure, Node, Primitive, Resource } from './resource';
import type { Role } from './role';

/** A -INFINITY score that results from the cluster's status. It applies to the resource and all its descendants. */
export interface Ban {
  readonly resource: Resource;
  /** The banned node. Null bans every node, and also adds every node to the resource's allowed nodes. */
  readonly node: Node | null;
  /** Promoted if only promotion is banned, or Unknown if the ban applies to every role. */
  readonly role: Role;
  readonly cause:
    | 'migration-threshold'
    | 'failed-stop'
    /** The agent returned an exit status that a retry cannot fix. */
    | 'hard-failure'
    | 'on-fail'
    | 'orphan'
    | 'ticket';
  /** The ticket constraint's id, or the key of the failed operation. */
  readonly source: string | null;
}

/** An operation with `op_defaults` and the built-in defaults applied. */
export interface Operation {
  /** The configured `op` element that defines the operation, if any. */
  readonly configured: ConfiguredOperation | null;
  /** The meta attributes that the agent receives as `CRM_meta_…`, under their configuration names. Times are in ms. */
  readonly meta: ReadonlyMap<string, string>;
  /** The `op`'s own instance attributes. */
  readonly parameters: ReadonlyMap<string, string>;
  readonly timeoutMs: number;
  readonly onFail: OnFail;
}

export interface FailCount {
  /** The fail count summed over all operations; 0 once the failures have expired. */
  readonly count: number;
  /** The fail count in the node attributes, even if the failures have expired. */
  readonly recorded: number;
  /** The time of the last failure in Unix seconds; 0 if unknown. */
  readonly lastFailure: number;
}

/** The configuration and status of a cluster: the input to placement and planning. */
export interface Cluster {
  readonly cib: Element;
  readonly release: Release;
  /** The current time in Unix seconds. */
  readonly now: number;
  readonly options: ClusterOptions;
  readonly hasQuorum: boolean;
  readonly hasFenceDevice: boolean;
  /** Whether any device provides unfencing or any resource requires it. */
  readonly usesUnfencing: boolean;
  readonly dc: Node | null;
  /** All nodes in natural name order (`node2` before `node10`). */
  readonly nodes: readonly Node[];
  /** The top-level resources by descending priority and then configuration order, followed by the orphans. */
  readonly resources: readonly Resource[];
  /** All resources, including group members, clone instances and bundle parts. */
  readonly all: readonly Resource[];
  readonly constraints: Constraints;
  readonly tickets: ReadonlyMap<string, Ticket>;
  /**
   * The failed actions that status displays list, including recovered and ignored ones. Each operation appears once per
   * node.
   */
  readonly failures: readonly Failure[];
  readonly bans: readonly Ban[];
  /** The actions that the history requires for all primitives, in status section order. */
  readonly demands: readonly Demand[];
  readonly findings: readonly Finding[];

  node(name: string): Node | undefined;
  /** Finds a resource by exact id. A cloned resource's id needs its instance number; otherwise use `instancesOf`. */
  resource(id: string): Resource | undefined;
  /** The resources with this `baseId`. */
  instancesOf(baseId: string): readonly Resource[];
  /** Instance attributes, with their rules evaluated for the node. */
  parameters(resource: Resource, node: Node | null): ReadonlyMap<string, string>;
  operation(resource: Resource, task: string, intervalMs: number, node: Node | null): Operation;
  definitionChange(resource: Primitive, node: Node, entry: HistoryEntry): DefinitionChange;
  /** The parameters from which an operation's digest is calculated. */
  digestParameters(resource: Primitive, task: string, intervalMs: number, node: Node): Map<string, string>;
  failCount(resource: Resource, node: Node): FailCount;
  /** Whether the cluster is able to fence the node now: devices, options and quorum permitting. */
  canFence(node: Node): boolean;
  /** The earliest Unix time in seconds at which a rule or timeout evaluated so far changes its result. */
  recheckAt(): number | null;
}
