/** Nodes and resources, with their status. They refer to each other, so their types share this file. */

import type { Element } from '../../../world/xml';
import type { Agent, HistoryEntry, OnFail } from './history';
import type { Role } from './role';

/** Why a node has to be fenced. */
export type FenceCause =
  | {
      readonly kind:
        | 'never-seen'
        | 'left-cluster'
        | 'controller-lost'
        | 'membership-refused'
        | 'unexpectedly-down'
        | 'unknown-state'
        | 'requested'
        | 'no-quorum'
        | 'actions-unrunnable'
        | 'connection-unrecoverable';
    }
  | {
      /** The cause. `active-there` means that the node was lost while the resource was active on it. */
      readonly kind: 'resource-failed' | 'active-there' | 'ticket-lost';
      readonly resource: Resource;
      /** Whether the remote node's fencing is canceled if its connection can be restarted. */
      readonly isRevocable?: boolean;
    };

export interface Node {
  /** The node's index in `Cluster.nodes`. */
  readonly index: number;
  readonly id: string;
  readonly name: string;
  /** A `ping` node only counts towards quorum. The nodes of bundles are guests. */
  readonly kind: 'cluster' | 'remote' | 'guest' | 'ping';
  /**
   * The `ocf:pacemaker:remote` resource of a remote or guest node. For a guest, its `container` is the VM or container
   * resource.
   */
  readonly connection: Primitive | null;
  /** Permanent and transient attributes, with `#uname`, `#id`, `#kind` and the other built-in ones. */
  readonly attributes: ReadonlyMap<string, string>;
  readonly capacity: ReadonlyMap<string, number>;
  /** The `score` attribute of the `node` element. */
  readonly score: number;
  /** Whether the node is missing from the `nodes` section, and defined only by a bundle or an orphaned connection. */
  readonly implied: boolean;
  readonly isDc: boolean;
  readonly online: boolean;
  /**
   * Whether the node is a member whose controller has not joined yet. An online pending node is treated as in standby.
   */
  readonly pending: boolean;
  /** Why the node must be fenced; null if it is clean. */
  readonly unclean: FenceCause | null;
  /** Whether the cluster has no status for the node yet. */
  readonly unseen: boolean;
  readonly standby: 'requested' | 'on-fail' | 'pending' | null;
  readonly maintenance: boolean;
  /**
   * Whether the node is shutting down. A remote or guest node also is if its connection or container must stay stopped.
   */
  readonly shuttingDown: boolean;
  readonly expectedUp: boolean;
  /** False if the node has `resource-discovery-enabled=false`. */
  readonly probesEnabled: boolean;
  /** Whether a remote node must be fenced, or a guest node's container restarted, before the node is used again. */
  readonly needsReset: boolean;
  /** Whether a remote node has been fenced since its connection was last up. */
  readonly fenced: boolean;
  /** The maintenance state that the controller last recorded for a remote or guest node (`node_in_maintenance`). */
  readonly toldMaintenance: boolean;
  /** The primitives that are active on the node, in status section order. */
  readonly active: readonly Primitive[];
  /** The node's resource histories, in status section order. */
  readonly histories: readonly History[];
}

/** An `op` of a primitive, as configured. */
export interface ConfiguredOperation {
  readonly xml: Element;
  readonly task: string;
  readonly intervalMs: number;
  /** The operation's role; Unknown if none is configured. */
  readonly role: Role;
  readonly enabled: boolean;
}

/** A failed operation that has not expired. */
export interface Failure {
  readonly resource: Primitive;
  readonly node: Node;
  readonly entry: HistoryEntry;
  readonly onFail: OnFail;
}

/** A resource's operation history on one node (`lrm_resource`), and the state derived from it. */
export interface History {
  readonly resource: Primitive;
  readonly node: Node;
  /** The id of the `lrm_resource`. For an anonymous clone instance it has no instance number. */
  readonly id: string;
  readonly xml: Element;
  /** Whether the recorded agent differs from the configured one. */
  readonly agentChanged: boolean;
  /** The history entries, oldest first. */
  readonly entries: readonly HistoryEntry[];
  /** The entries since the resource was last started or found active; empty if it has stopped since. */
  readonly sinceStart: readonly HistoryEntry[];
  /** The recurring operations that are active on the node, excluding those whose failure has expired. */
  readonly monitors: readonly HistoryEntry[];
  /** The resource's role on the node; Unknown if the history does not determine it. */
  readonly role: Role;
  /** The failure with the most severe on-fail response. */
  readonly failure: Failure | null;
  /** A probe that found the agent missing or the parameters invalid on the node. */
  readonly unavailable: HistoryEntry | null;
}

/** An action that the operation history requires, regardless of where the resource is placed. */
export interface Demand {
  readonly task: 'stop' | 'demote' | 'clear-failcount' | 'clear-history';
  readonly resource: Primitive;
  readonly node: Node;
  readonly cause:
    | 'failure'
    /** The resource's container has failed, or the resource is a container whose content has failed. */
    | 'container'
    /** The resource's node was lost during a migration. */
    | 'migration'
    | 'failure-expired'
    | 'reconnect-interval'
    | 'parameters-changed'
    | 'orphan'
    | 'shutdown-lock-expired';
  /** The history entry that made the action necessary. */
  readonly entry: HistoryEntry | null;
}

/** A primitive's state in the whole cluster. */
export interface Status {
  /** The resource's highest role on any node; Stopped if it is inactive. */
  readonly role: Role;
  /**
   * The nodes on which the resource is active, in status section order. Unclean nodes and failed or pending starts
   * count.
   */
  readonly activeOn: readonly Node[];
  /** The nodes on which the resource's state is known, so that no probe is needed. */
  readonly knownOn: ReadonlySet<Node>;
  readonly histories: readonly History[];
  /**
   * Whether the resource is shown as FAILED. See `mustStop` for recovery, since on-fail=demote and block need no stop.
   */
  readonly failed: boolean;
  readonly mustStop: boolean;
  readonly failureIgnored: boolean;
  /** The highest role allowed after a failure, such as Stopped with on-fail=stop; null if there is no limit. */
  readonly roleLimit: Role | null;
  readonly demands: readonly Demand[];
  /** The operation that is under way, if it was recorded as pending. */
  readonly pending: { readonly node: Node; readonly entry: HistoryEntry } | null;
  /** The node of the pending operation. Status displays show it even when they hide pending operations. */
  readonly pendingOn: Node | null;
  readonly startPending: boolean;
  /** Set if `migrate_to` succeeded but `migrate_from` has not finished, so the resource is active on both nodes. */
  readonly partialMigration: { readonly source: Node; readonly target: Node } | null;
  /** The source nodes of completed migrations on which the final stop has not run. */
  readonly danglingOn: readonly Node[];
  /** Whether a migration failed partway, in which case this transition must not attempt another. */
  readonly migrationFailed: boolean;
  /** The node that the resource is locked to by `shutdown-lock`, and the lock's start in Unix seconds. */
  readonly lock: { readonly node: Node; readonly since: number } | null;
}

/** Why the cluster leaves a resource alone. */
export type UnmanagedCause =
  | 'is-managed'
  | 'maintenance'
  | 'maintenance-mode'
  | 'node-maintenance'
  | 'failure'
  | 'multiple-active'
  | 'ticket'
  /** The resource is an orphan and stop-orphan-resources is false. */
  | 'orphan';

interface ResourceBase {
  /** The resource's index in `Cluster.all`. */
  readonly index: number;
  /** The resource's id, including the instance number inside a clone, such as `web:1`. */
  readonly id: string;
  /** The configured id without an instance number, such as `web`. */
  readonly baseId: string;
  /** The resource's XML with its template merged in. All instances of a clone share this element. */
  readonly xml: Element;
  /** The resource's XML as configured, without its template. */
  readonly written: Element;
  readonly parent: Collective | null;
  /** The resource's top-level ancestor, or the resource itself if it has no parent. */
  readonly top: Resource;
  /** Members, instances, or a bundle's parts (address, container and connection of each replica, then the clone). */
  readonly children: readonly Resource[];
  /** The number of the clone instance that the resource is or belongs to. */
  readonly instance: number | null;
  /**
   * The effective meta attributes. In order of precedence: XML attributes, own meta attributes, inherited ones,
   * `rsc_defaults`.
   */
  readonly meta: ReadonlyMap<string, string>;
  readonly utilization: ReadonlyMap<string, number>;
  /** Whether the resource is no longer configured, or is an instance beyond `clone-max`. */
  readonly orphan: boolean;
  /** False for an anonymous clone and everything inside it. */
  readonly unique: boolean;
  readonly unmanaged: UnmanagedCause | null;
  /** Whether the resource is in maintenance, which also cancels its monitors. */
  readonly maintenance: boolean;
  /** Whether on-fail=block, multiple-active=block or loss-policy=freeze forbids all actions. Implies `unmanaged`. */
  readonly blocked: boolean;
  /** The limit that `target-role` sets, Stopped or Unpromoted; null if there is none. */
  readonly targetRole: Role | null;
  readonly priority: number;
  /** resource-stickiness, which defaults to 1 inside a clone. */
  readonly stickiness: number;
  readonly critical: boolean;
  readonly notify: boolean;
  readonly requires: 'nothing' | 'quorum' | 'fencing' | 'unfencing';
  readonly multipleActive: 'stop_start' | 'stop_only' | 'stop_unexpected' | 'block';
  /** migration-threshold; 0 means that failures never ban the resource. */
  readonly migrationThreshold: number;
  /** failure-timeout in seconds; 0 means that failures never expire. */
  readonly failureTimeout: number;
}

export interface Primitive extends ResourceBase {
  readonly kind: 'primitive';
  readonly agent: Agent;
  readonly operations: readonly ConfiguredOperation[];
  readonly isFenceDevice: boolean;
  readonly allowMigrate: boolean;
  /** The remote or guest node, if this resource is its connection. */
  readonly remoteNode: Node | null;
  /** A remote connection's reconnect_interval; 0 if it is not set. */
  readonly reconnectIntervalMs: number;
  /**
   * The resource that contains this one: a guest connection's VM, or the resource named by the `container` meta
   * attribute.
   */
  readonly container: Primitive | null;
  /** The resources that have this one as their `container`. */
  readonly contents: readonly Primitive[];
  readonly status: Status;
}

export interface Group extends ResourceBase {
  readonly kind: 'group';
  readonly children: readonly Primitive[];
  readonly ordered: boolean;
  readonly colocated: boolean;
}

export interface Clone extends ResourceBase {
  readonly kind: 'clone';
  /** The instances in numerical order, followed by the orphans. */
  readonly children: readonly (Primitive | Group)[];
  readonly cloneMax: number;
  readonly cloneNodeMax: number;
  readonly cloneMin: number;
  readonly ordered: boolean;
  readonly interleave: boolean;
  readonly promotable: boolean;
  readonly promotedMax: number;
  readonly promotedNodeMax: number;
}

export interface Replica {
  readonly ip: Primitive | null;
  readonly container: Primitive;
  /** The replica's connection resource. It and `instance` are null in a bundle without a primitive. */
  readonly connection: Primitive | null;
  readonly instance: Primitive | null;
  readonly address: string | null;
}

export interface Bundle extends ResourceBase {
  readonly kind: 'bundle';
  readonly runtime: 'docker' | 'podman' | 'rkt';
  readonly image: string;
  readonly replicas: readonly Replica[];
  readonly replicasPerHost: number;
  readonly promotedMax: number;
  /** The implicit clone of the bundle's primitive. */
  readonly clone: Clone | null;
}

export type Collective = Group | Clone | Bundle;
export type Resource = Primitive | Collective;
