import type { Element } from '../../../world/xml';
import type { Constraints, Ticket } from './constraints';
import type { Finding } from './findings';
import type { DefinitionChange, HistoryEntry, OnFail } from './history';
import type { ClusterOptions } from './options';
import type { ConfiguredOperation, Demand, Failure, Node, Primitive, Resource } from './resource';
import type { Role } from './role';

/** -INFINITY that follows from the status. It holds for the resource and all its parts. */
export interface Ban {
  readonly resource: Resource;
  /** Null for every node, which also makes every node one of its candidates. */
  readonly node: Node | null;
  /** Unknown for any role; Promoted if it only must not be promoted. */
  readonly role: Role;
  readonly cause:
    | 'migration-threshold'
    | 'failed-stop'
    /** An exit status that trying again won't change. */
    | 'hard-failure'
    | 'on-fail'
    | 'orphan'
    | 'ticket';
  /** The ticket constraint's id, or the key of the failed operation. */
  readonly source: string | null;
}

/** An operation with `op_defaults` and the built-in defaults applied. */
export interface Operation {
  /** The `op` that it goes by, if any. */
  readonly configured: ConfiguredOperation | null;
  /** What the agent gets as `CRM_meta_…`, under the names of the configuration; times are in milliseconds. */
  readonly meta: ReadonlyMap<string, string>;
  /** The `op`'s own instance attributes. */
  readonly parameters: ReadonlyMap<string, string>;
  readonly timeoutMs: number;
  readonly onFail: OnFail;
}

export interface FailCount {
  /** Over all operations; 0 once they have expired. */
  readonly count: number;
  /** What the node attributes say, expired or not. */
  readonly recorded: number;
  /** Unix seconds; 0 if unknown. */
  readonly lastFailure: number;
}

/** All that the scheduler knows before it decides anything. */
export interface Cluster {
  readonly cib: Element;
  /** Unix seconds. */
  readonly now: number;
  readonly options: ClusterOptions;
  readonly hasQuorum: boolean;
  readonly hasFenceDevice: boolean;
  /** Some device provides unfencing, or some resource requires it. */
  readonly usesUnfencing: boolean;
  readonly dc: Node | null;
  /** Sorted by name, numbers within names by value. */
  readonly nodes: readonly Node[];
  /** Outermost resources: by descending priority, then as configured; then the orphans. */
  readonly resources: readonly Resource[];
  /** Every resource and every part of one. */
  readonly all: readonly Resource[];
  readonly constraints: Constraints;
  readonly tickets: ReadonlyMap<string, Ticket>;
  /** Those that status displays list: recovered and ignored ones too, each operation once for each node. */
  readonly failures: readonly Failure[];
  readonly bans: readonly Ban[];
  /** Those of all primitives, in the order in which the status section brings them up. */
  readonly demands: readonly Demand[];
  readonly findings: readonly Finding[];

  node(name: string): Node | undefined;
  /** By exact id. The id of a cloned resource without a number finds nothing: see `instancesOf`. */
  resource(id: string): Resource | undefined;
  /** The resources with this `baseId`. */
  instancesOf(baseId: string): readonly Resource[];
  /** Instance attributes, with their rules evaluated for the node. */
  parameters(resource: Resource, node: Node | null): ReadonlyMap<string, string>;
  operation(resource: Resource, task: string, intervalMs: number, node: Node | null): Operation;
  definitionChange(resource: Primitive, node: Node, entry: HistoryEntry): DefinitionChange;
  /** What the digest of an operation is made of. */
  digestParameters(resource: Primitive, task: string, intervalMs: number, node: Node): Map<string, string>;
  failCount(resource: Resource, node: Node): FailCount;
  /** Whether the cluster is able to fence the node now: devices, options and quorum permitting. */
  canFence(node: Node): boolean;
  /** The next moment (Unix seconds) at which something that has been evaluated so far changes by itself. */
  recheckAt(): number | null;
}
