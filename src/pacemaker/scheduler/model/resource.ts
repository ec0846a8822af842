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
      /** `active-there`: the node is gone, and the resource was not seen to stop. */
      readonly kind: 'resource-failed' | 'active-there' | 'ticket-lost';
      readonly resource: Resource;
      /** A remote node is not fenced after all if its connection can be started. */
      readonly isRevocable?: boolean;
    };

export interface Node {
  /** Position in `Cluster.nodes`. */
  readonly index: number;
  readonly id: string;
  readonly name: string;
  /** A `ping` node only counts towards quorum. The nodes of bundles are guests. */
  readonly kind: 'cluster' | 'remote' | 'guest' | 'ping';
  /** The `ocf:pacemaker:remote` resource of a remote or guest node. A guest's machine is its `container`. */
  readonly connection: Primitive | null;
  /** Permanent and transient attributes, with `#uname`, `#id`, `#kind` and the other built-in ones. */
  readonly attributes: ReadonlyMap<string, string>;
  readonly capacity: ReadonlyMap<string, number>;
  /** The `score` of its `node` element. */
  readonly score: number;
  /** Not listed among the nodes, and known only from a bundle or an orphaned connection. */
  readonly implied: boolean;
  readonly isDc: boolean;
  readonly online: boolean;
  /** A member whose controller has not joined yet. If it is `online`, it is also in standby. */
  readonly pending: boolean;
  /** Set if its state can't be trusted until it is fenced. */
  readonly unclean: FenceCause | null;
  /** Nothing is known of it yet. An unclean remote node that is unseen needs no fencing if its connection can start. */
  readonly unseen: boolean;
  readonly standby: 'requested' | 'on-fail' | 'pending' | null;
  readonly maintenance: boolean;
  /** It is asked to shut down; for a remote or guest node, also that its connection or machine is to stay stopped. */
  readonly shuttingDown: boolean;
  readonly expectedUp: boolean;
  /** False under `resource-discovery-enabled=false`. */
  readonly probesEnabled: boolean;
  /** Remote and guest nodes: it has to be fenced (a guest: its machine restarted) before it is used again. */
  readonly needsReset: boolean;
  /** Remote nodes: it has been fenced since its connection was last up. */
  readonly fenced: boolean;
  /** Remote and guest nodes: `node_in_maintenance`, what the controller has last been told. */
  readonly toldMaintenance: boolean;
  /** The primitives that are active here, in the order of the status section. */
  readonly active: readonly Primitive[];
  /** What is recorded here of each resource, in the order of the status section. */
  readonly histories: readonly History[];
}

/** An `op` of a primitive, as configured. */
export interface ConfiguredOperation {
  readonly xml: Element;
  readonly task: string;
  readonly intervalMs: number;
  /** Unknown if it names none. */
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

/** One `lrm_resource`, and what follows from it. */
export interface History {
  readonly resource: Primitive;
  readonly node: Node;
  /** The id under which it is recorded: an anonymous instance's has no number. */
  readonly id: string;
  readonly xml: Element;
  /** The agent that is recorded is not the one that is configured now. */
  readonly agentChanged: boolean;
  /** Oldest first. */
  readonly entries: readonly HistoryEntry[];
  /** The entries from its last start (or the probe that found it) on; none if it has been stopped since. */
  readonly sinceStart: readonly HistoryEntry[];
  /** Recurring operations that count as running there. A failed one whose failure has expired doesn't. */
  readonly monitors: readonly HistoryEntry[];
  /** The role there; Unknown if the entries don't tell. */
  readonly role: Role;
  /** The failure with the most drastic response. */
  readonly failure: Failure | null;
  /** A probe that has found the agent missing or the parameters invalid there. */
  readonly unavailable: HistoryEntry | null;
}

/** Something that the history leaves no choice about, wherever the resource is placed. */
export interface Demand {
  readonly task: 'stop' | 'demote' | 'clear-failcount' | 'clear-history';
  readonly resource: Primitive;
  readonly node: Node;
  readonly cause:
    | 'failure'
    /** Its container has failed, or a resource inside this container has. */
    | 'container'
    /** Its node is lost in the middle of a migration to this one. */
    | 'migration'
    | 'failure-expired'
    | 'reconnect-interval'
    | 'parameters-changed'
    | 'orphan'
    | 'shutdown-lock-expired';
  /** The operation that is behind it. */
  readonly entry: HistoryEntry | null;
}

/** A primitive's state in the whole cluster. */
export interface Status {
  /** The highest on any node; Stopped if it is active nowhere. */
  readonly role: Role;
  /** In the order of the status section. An unclean node counts, and so does a failed or pending start. */
  readonly activeOn: readonly Node[];
  /** Where its state is known, so that it needs no probe. */
  readonly knownOn: ReadonlySet<Node>;
  readonly histories: readonly History[];
  /** Shown as FAILED. Whether it has to stop is `mustStop`: on-fail=demote and block need no stop. */
  readonly failed: boolean;
  readonly mustStop: boolean;
  readonly failureIgnored: boolean;
  /** The highest role that a failure leaves it: Stopped after on-fail=stop. Null if there is no such limit. */
  readonly roleLimit: Role | null;
  readonly demands: readonly Demand[];
  /** The operation that is under way, if it was recorded as pending. */
  readonly pending: { readonly node: Node; readonly entry: HistoryEntry } | null;
  /** Its node, which displays name even where they don't show pending operations. */
  readonly pendingOn: Node | null;
  readonly startPending: boolean;
  /** `migrate_to` has succeeded and `migrate_from` has not finished: it is active on both nodes. */
  readonly partialMigration: { readonly source: Node; readonly target: Node } | null;
  /** Nodes that it has migrated away from, where the closing stop has not run. */
  readonly danglingOn: readonly Node[];
  /** A migration has failed half-way, so it must not be tried again in this transition. */
  readonly migrationFailed: boolean;
  /** `shutdown-lock`: the node it waits for, and since when (Unix seconds). */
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
  /** An orphan under stop-orphan-resources=false. */
  | 'orphan';

interface ResourceBase {
  /** Position in `Cluster.all`. */
  readonly index: number;
  /** With the instance number inside a clone: `web:1`. */
  readonly id: string;
  /** As in the configuration: `web`. */
  readonly baseId: string;
  /** With its template merged in. Instances of a clone share it. */
  readonly xml: Element;
  /** As it stands in the configuration, without its template. */
  readonly written: Element;
  readonly parent: Collective | null;
  /** The outermost resource that it is part of, or itself. */
  readonly top: Resource;
  /** Members, instances, or a bundle's parts (address, container and connection of each replica, then the clone). */
  readonly children: readonly Resource[];
  /** The number of the clone instance that it is, or is a member of. */
  readonly instance: number | null;
  /** Its element's attributes and its meta attributes, then those it inherits, then `rsc_defaults`. */
  readonly meta: ReadonlyMap<string, string>;
  readonly utilization: ReadonlyMap<string, number>;
  /** Not configured any more, or an instance beyond `clone-max`. */
  readonly orphan: boolean;
  /** False inside an anonymous clone, and for that clone. */
  readonly unique: boolean;
  readonly unmanaged: UnmanagedCause | null;
  /** Its monitors are to be cancelled too. */
  readonly maintenance: boolean;
  /** Nothing may be done about it: on-fail=block, multiple-active=block or loss-policy=freeze. Implies `unmanaged`. */
  readonly blocked: boolean;
  /** Stopped or Unpromoted if `target-role` limits it to that. */
  readonly targetRole: Role | null;
  readonly priority: number;
  /** With the default of 1 inside a clone. */
  readonly stickiness: number;
  readonly critical: boolean;
  readonly notify: boolean;
  readonly requires: 'nothing' | 'quorum' | 'fencing' | 'unfencing';
  readonly multipleActive: 'stop_start' | 'stop_only' | 'stop_unexpected' | 'block';
  /** 0 if failures never ban it. */
  readonly migrationThreshold: number;
  /** Seconds; 0 if failures never expire. */
  readonly failureTimeout: number;
}

export interface Primitive extends ResourceBase {
  readonly kind: 'primitive';
  readonly agent: Agent;
  readonly operations: readonly ConfiguredOperation[];
  readonly isFenceDevice: boolean;
  readonly allowMigrate: boolean;
  /** The node that it is the connection to. */
  readonly remoteNode: Node | null;
  /** Of a connection; 0 if there is none. */
  readonly reconnectIntervalMs: number;
  /** The resource that it lives in: a guest connection's machine, or what its `container` meta attribute names. */
  readonly container: Primitive | null;
  /** The resources whose `container` it is. */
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
  /** Instances by number; orphans come last. */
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
  /** These two are null in a bundle without a primitive. The guest node is `connection.remoteNode`. */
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
  /** The implicit clone of its primitive. */
  readonly clone: Clone | null;
}

export type Collective = Group | Clone | Bundle;
export type Resource = Primitive | Collective;
