import type { FencerState, FencingRecord } from './fencing';
import type { Millis } from './time';
import type { Element } from './xml';

/** Runtime state of one machine's pacemaker daemons; null on the machine while they aren't running. */
export interface PacemakerState {
  /** pacemakerd's process; 0 while it is dead and its daemons live on. */
  pid: number;
  /** Process ids of the six daemons below it; 0 while one isn't running. */
  daemons: Record<PacemakerDaemon, number>;
  /** The state that `crmadmin -P` reports. */
  phase: 'starting' | 'running' | 'stopping';
  startedAt: Millis;
  /** This node's corosync id and name. */
  nodeId: number;
  nodeName: string;
  /**
   * This node's copy of the whole `<cib>` element, including the status section. Null until it has been read from disk.
   * It is immutable, because the members of a partition share it. Read it with `liveCib`; only pacemaker/cib/write.ts
   * may replace it.
   */
  readonly cib: Element | null;
  /** When the configuration was last written to the disk. */
  storedAt?: Millis;
  /** A write has failed, so the CIB manager writes nothing more until it is restarted. */
  hasStoppedStoring?: true;
  controller: ControllerState;
  /** The attribute manager's table: node name, then attribute name. */
  attributes: Record<string, Record<string, TransientAttribute>>;
  /** Attributes that were deleted. The attribute manager still knows them, without a value, until their node leaves. */
  deletedAttributes?: { node: string; name: string }[];
  /** How long the attribute manager waits for further changes before it writes to the CIB, by attribute name. */
  dampening?: Record<string, Millis>;
  executor: ExecutorState;
  /** The fencing history. */
  fencing: FencingRecord[];
  /** Created when the fencer is first used. */
  fencer?: FencerState;
  /** Ids of the fence devices that are registered here. */
  devices?: string[];
  /** Numbers of the last files in /var/lib/pacemaker/pengine, and the CIB's version in the last of them. */
  inputs?: { version: string; input: number; warn: number; error: number };
  /** Fence agent processes that are running here or whose result hasn't been collected, by number. */
  fenceRuns?: Record<string, FenceRun>;
  /** The number of alerts sent. */
  alerts?: number;
  /** The scheduler process that has warned that unseen nodes are not fenced. */
  trustsUnseen?: number;
  /** The scheduler process that has met a configuration error. Only Pacemaker 3 remembers it. */
  metConfigurationError?: number;
  /** Widths of the columns in which the scheduler has logged its actions. */
  summaryColumns?: { resource: number; details: number };
  /** The connections to remote nodes that this node holds, by node name. */
  connections?: Record<string, RemoteConnection>;
  /**
   * Present where the only daemon is pacemaker-remoted. `host` is the machine that holds its connection. The executor is
   * this machine's own; the CIB, the attributes and the fencing history are copies of the host's.
   */
  remote?: { host: string | null; cutOff?: boolean };
}

/** A cluster node's TCP connection to pacemaker-remoted. */
export interface RemoteConnection {
  machine: string;
  address: string;
  port: number;
  /** `silent`: nothing answers, which may pass. `lost`: it has been closed. */
  state: 'open' | 'silent' | 'lost';
}

/** A run of a fence agent's program, for one of the daemons. */
export interface FenceRun {
  pid: number;
  /** How many processes the agent has started. A monitor that is skipped uses up as many process ids. */
  descendants?: number;
  stdout: string;
  stderr: string;
  /** Exit status, `signal NAME`, or why it couldn't be run; absent while it runs. */
  ended?: string;
  /** The event that notifies the waiting daemon. */
  ready: { type: string; payload: unknown; key?: string };
}

export type PacemakerDaemon = 'based' | 'fenced' | 'execd' | 'attrd' | 'schedulerd' | 'controld';

export interface TransientAttribute {
  value: string;
  /** Kept in the attribute manager only, not in the CIB. */
  isPrivate: boolean;
  /** Attribute set it is written to, if not the node's own. */
  set?: string;
}

/** States of the controller's finite state machine that can be seen from outside. */
export type ControllerStateName =
  | 'S_STARTING'
  | 'S_PENDING'
  | 'S_ELECTION'
  | 'S_INTEGRATION'
  | 'S_FINALIZE_JOIN'
  | 'S_POLICY_ENGINE'
  | 'S_TRANSITION_ENGINE'
  | 'S_IDLE'
  | 'S_NOT_DC'
  | 'S_RELEASE_DC'
  | 'S_STOPPING'
  | 'S_TERMINATE';

export interface ControllerState {
  state: ControllerStateName;
  /** The designated controller (DC), as this node knows it. */
  dc: string | null;
  /** A measure of work done, which elections compare. Grows with each client request and each decision. */
  work: number;
  /**
   * The order in which its messages reach a new DC; lower is sooner. On a real cluster this is random. If absent, a
   * fixed order is used.
   */
  arrival?: number;
  quorate: boolean;
  /** It has had quorum since it started. Only then can quorum be lost. */
  wasQuorate?: true;
  /** Membership as this controller knows it: node id to name of the members. */
  members: Record<string, string>;
  /** Names of the members whose controller is in the process group. */
  peers: string[];
  /** Names of nodes that have joined this DC. */
  joined: string[];
  /** The controller was restarted while the node's other daemons kept running. */
  respawned?: boolean;
  /** Nodes that it expects to be members: its DCs, and those that joined it. If absent, all nodes. */
  expected?: string[];
  /** DC only: the number of rings for which scheduling has been postponed. */
  ringsAwaited?: number;
  /** PCMK_node_start_state has had its effect. */
  startStateRead?: true;
  /** Shutdown has been asked for. */
  stopping: boolean;
  /** DC only: the transition being executed. */
  transition: ActiveTransition | null;
  /** Number of the next transition of this DC. */
  nextTransition: number;
  /** DC only: why the running transition was aborted, so that the scheduler must run again. */
  abortReason: string | null;
  /** Consecutive fencing failures, by node name. */
  fencingFailures: Record<string, number>;
  /** Nodes fenced while there was no DC, or the DC was the target. The next DC records them as down. */
  fenced?: string[];
  /** The DC's UUID in transition keys. */
  uuid: string;
}

export interface ActiveTransition {
  id: number;
  /** File the inputs are saved in. */
  source: string;
  batchLimit: number;
  synapses: ActiveSynapse[];
  /** No further actions start. Running ones are awaited. */
  aborted: boolean;
  /** No further actions start and the scheduler isn't rerun, because a retry wouldn't help. */
  halted?: boolean;
  fired: number;
  completed: number;
  /** Ended unsuccessfully. */
  incomplete: number;
  skipped: number;
  startedAt: Millis;
}

export interface ActiveSynapse {
  id: number;
  priority: number;
  state: 'waiting' | 'fired' | 'done' | 'failed' | 'skipped';
  actions: ActiveAction[];
  /** Ids of actions that must have succeeded. */
  inputs: number[];
}

export interface ActiveAction {
  id: number;
  kind: 'rsc_op' | 'pseudo_event' | 'crm_event';
  operation: string;
  operationKey: string;
  node: string | null;
  nodeUuid: string | null;
  primitive: { id: string; longId: string | null; class: string; provider: string | null; type: string } | null;
  attributes: Record<string, string>;
  extra: Record<string, string>;
  state: 'waiting' | 'fired' | 'done' | 'failed';
  /** When it was sent to a node's executor. */
  firedAt?: Millis;
}

/** State of the local executor and of the controller's interface to it. */
export interface ExecutorState {
  /** Results by resource id, as written to `lrm_resources`. */
  history: Record<string, ResourceHistory>;
  /** Recurring operations that are scheduled here, by operation key. */
  recurring: Record<string, RecurringOperation>;
  /** Running and queued operations. */
  running: RunningOperation[];
  /** Operations that wait for their start-delay. */
  delayed?: RunningOperation[];
  nextCall: number;
}

export interface ResourceHistory {
  class: string;
  provider: string | null;
  type: string;
  /** `lrm_rsc_op` elements by their id, in the order in which they came. */
  operations: Record<string, Element>;
  /** The parameters it was started with. It is stopped with the same ones, even if the configuration has changed. */
  parameters?: Record<string, string>;
  /** Container attribute of the history element, for bundles. */
  container?: string;
}

export interface RecurringOperation {
  resource: string;
  operation: string;
  intervalMs: number;
  timeoutMs: number;
  callId: number;
  parameters: Record<string, string>;
  transitionKey: string;
  /** Result last reported. */
  lastRc: number;
  /** The `op-status` code; "done" if absent. */
  lastStatus?: number;
  digests: Record<string, string>;
  primitive: { class: string; provider: string | null; type: string };
}

export interface RunningOperation {
  /** The call id, counted from the executor's start. */
  callId: number;
  resource: string;
  operation: string;
  operationKey: string;
  intervalMs: number;
  timeoutMs: number;
  primitive: { class: string; provider: string | null; type: string };
  parameters: Record<string, string>;
  transitionKey: string;
  queuedAt: Millis;
  startedAt: Millis | null;
  /** Digest attributes for the history entry. */
  digests: Record<string, string>;
  /** The agent's private state between `begin` and `finish`. */
  scratch: Record<string, string>;
  /** A repetition of a recurring operation, whose result is reported only if it changes. */
  repeated?: boolean;
  /** The process that stands for a slow packaged agent. */
  agentPid?: number;
  /** While a slow disk holds the agent up: how long it would take otherwise. */
  usualMs?: Millis;
  /** A client has asked to delete the resource's history, which has to wait for this operation. */
  delaysDeletion?: boolean;
  /** A stop that locks the resource to this node: when the shutdown began, in Unix seconds. */
  shutdownLock?: string;
}

/** What a monitor's last run used up. A skipped run uses up the same. */
export interface SteadyMonitor {
  /** Its interval plus its duration. */
  readonly periodMs: Millis;
  readonly pids: number;
}
