// The package ships this file as its type declarations, so it imports nothing and holds no code.

/**
 * Simulated machines, with their networks and their clock. Time passes only in `run` and `wait`.
 * Calls take effect in the order in which they were made. There is nothing to close.
 */
export declare class Cluster {
  private constructor();

  /** Builds the machines. This takes seconds, so create one cluster and fork it for each test. */
  static create(options: CreateOptions): Promise<Cluster>;

  /** For a copy of a real cluster: what was assumed, replaced by a stand-in or left out. */
  readonly notes: readonly string[];

  /** Makes an independent copy. Jobs that a command has left in the background are not copied. */
  fork(): Promise<Cluster>;

  /** Runs a command line in a new shell, as `ssh` would. A command that fails doesn't throw: check `exitCode`. */
  run(machine: string, command: string, options?: RunOptions): Promise<RunResult>;

  /** Lets simulated time pass. */
  wait(seconds: number, options?: AbortOptions): Promise<void>;

  /** Reads a text file of a running machine, by its absolute path. */
  readFile(machine: string, path: string): Promise<string>;

  /** Creates or replaces a file of a running machine, as root. Missing directories are created. */
  writeFile(machine: string, path: string, content: string | Uint8Array, options?: WriteFileOptions): Promise<void>;

  /** Causes a fault. The cluster notices it only as time passes. */
  inject(fault: Fault): Promise<void>;

  /** Clears the active faults. It switches no machine on, resumes no paused one, and starts no killed daemon. */
  clearFaults(): Promise<void>;

  /** Gives the machines' state, and what Pacemaker believes about its nodes and resources. */
  status(options?: StatusOptions): Promise<Status>;

  /** Tries whether the cluster keeps a promise under faults. The trials run on copies. */
  judge(promise: ClusterPromise, options?: AbortOptions): Promise<Judgement>;

  /** Tries the common faults on copies of the cluster, and reviews its configuration. */
  stress(options?: StressOptions): Promise<StressReport>;

  /** Gives the content of a `.json.gz` file, which `Cluster.create`, `quorate run --world` and the page open. */
  save(): Promise<Uint8Array>;
}

/** A call was refused, and has changed nothing. */
export declare class ClusterError extends Error {
  private constructor();

  readonly name: 'ClusterError';
  readonly code: ClusterErrorCode;
}

/**
 * - `unknown-name`: there is no such world, machine, user, network, device or service. The message lists those that exist.
 * - `invalid-input`: an argument, a description or a file can't be used.
 * - `not-possible`: the machines' state doesn't allow it, as when a machine is off or a file is missing.
 */
export type ClusterErrorCode = 'unknown-name' | 'invalid-input' | 'not-possible';

export interface AbortOptions {
  /** Rejects the call with the signal's reason. An aborted `run` or `wait` is undone, and ends background jobs. */
  signal?: AbortSignal | undefined;
}

/** Give exactly one of `world`, `site`, `saved` and `files`. */
export interface CreateOptions extends AbortOptions {
  /** The name of a start world, such as `ready` or `after-practice-trio`. */
  world?: string | undefined;
  /** A description of your own machines: YAML text, or the same as an object. */
  site?: string | object | undefined;
  /** What `save`, `quorate run --save` or the page has saved. */
  saved?: Uint8Array | undefined;
  /** The contents of a real cluster's files by their names: a report, or a CIB and corosync.conf. */
  files?: Readonly<Record<string, string | Uint8Array>> | undefined;
  /** `course` (the default) is pcs 0.11 with Pacemaker 2.1, and `current` is pcs 0.12 with Pacemaker 3.0. */
  tools?: 'course' | 'current' | undefined;
  /** A whole number that decides all chance, such as election winners. Default: 1. A saved world keeps its own. */
  seed?: number | undefined;
  /** The language of notes, judgements and reports. Default: `en`. */
  language?: 'en' | 'ko' | undefined;
}

export interface RunOptions extends AbortOptions {
  /** Default: `root`. */
  user?: string | undefined;
  stdin?: string | undefined;
  /** The simulated time after which the command is killed. Default: 3600. */
  timeoutSeconds?: number | undefined;
}

export interface RunResult {
  stdout: string;
  stderr: string;
  /** 124 after the timeout, 137 if the machine went down meanwhile, and 255 if it wasn't running. */
  exitCode: number;
  /** The simulated time that it took. */
  seconds: number;
}

export interface WriteFileOptions {
  /** Such as `0o755`. By default, a new file gets `0o644` and an existing one keeps its mode. */
  mode?: number | undefined;
}

/** Switches, resets, crashes or freezes a machine. `thaw` ends `freeze` and `pause`. */
export interface PowerFault {
  kind: 'power';
  machine: string;
  action: 'on' | 'off' | 'reset' | 'crash' | 'shutdown' | 'reboot' | 'freeze' | 'pause' | 'thaw';
}

/** Pulls or plugs in the cable of a network card. */
export interface CableFault {
  kind: 'cable';
  machine: string;
  nic: string;
  plugged: boolean;
}

/** Pulls or plugs in a power cord of a server in a rack. */
export interface CordFault {
  kind: 'cord';
  machine: string;
  /** The address of the PDU that the cord leads to. */
  pdu: string;
  plugged: boolean;
}

/** Cuts or degrades a link. It needs one of `cut`, `loss`, `delay` and `flap`. Under loss or delay, corosync fails more often than on real nodes. */
export interface LinkFault {
  kind: 'link';
  from: string;
  /** Default: all other machines. */
  to?: string;
  /** Default: all networks. */
  network?: string;
  oneWay?: boolean;
  cut?: boolean;
  /** In percent. */
  loss?: number;
  /** In milliseconds. */
  delay?: number;
  /** In seconds. */
  flap?: { down: number; up: number };
}

/** Cuts the machines of `island` off from the others. */
export interface SplitFault {
  kind: 'split';
  island: readonly string[];
  /** Default: all networks. */
  network?: string;
}

/** Signals the processes that have a `name`, or those of a `resource`. */
export interface ProcessFault {
  kind: 'process';
  machine: string;
  name?: string;
  resource?: string;
  action: 'kill' | 'stop' | 'continue';
}

/** Fills the file system that holds `path`, or adds `delay` milliseconds to each action of a resource agent but a repeated monitor. */
export interface DiskFault {
  kind: 'disk';
  machine: string;
  action: 'fill' | 'free' | 'slow' | 'fast';
  path?: string;
  delay?: number;
}

/** Makes the fencing of a machine fail, hang or work again. */
export interface FenceFault {
  kind: 'fence';
  machine: string;
  state: 'fails' | 'hangs' | 'works';
}

/** Adds to a machine's load average. */
export interface LoadFault {
  kind: 'load';
  machine: string;
  average: number;
}

/** A named scenario, which is adapted to the running cluster. */
export interface PresetFault {
  kind: 'preset';
  preset: 'isolate' | 'halves' | 'one-way' | 'flapping' | 'fence-race' | 'slow-disk' | 'random';
  machine?: string;
  seed?: number;
}

export type Fault =
  | PowerFault
  | CableFault
  | CordFault
  | LinkFault
  | SplitFault
  | ProcessFault
  | DiskFault
  | FenceFault
  | LoadFault
  | PresetFault
  | { kind: 'heal' };

export interface StatusOptions {
  /** The machine to ask. Default: the best informed one, which is the DC of the partition with quorum. */
  machine?: string | undefined;
}

export interface Status {
  /** The simulated clock. Subtract two readings to time something. */
  seconds: number;
  machines: Record<string, MachineStatus>;
  /** The violations of safety that are in effect now, whether or not Pacemaker knows of them. */
  dangers: Danger[];
  /** The machine whose Pacemaker gave the following fields. If none answered, it is null and they are empty. */
  reportedBy: string | null;
  quorate: boolean;
  /** The node that is the Designated Controller. */
  dc: string | null;
  /** By their names in the cluster. */
  nodes: Record<string, NodeStatus>;
  /** The primitives by their ids, fence devices included. A clone's instances are one entry. */
  resources: Record<string, ResourceStatus>;
}

export interface MachineStatus {
  power: 'off' | 'booting' | 'running' | 'stopping' | 'paused' | 'crashed';
}

export interface Danger {
  kind: 'two-partitions' | 'active-twice' | 'mounted-twice' | 'ticket-twice';
  /** The cluster, resource, disk or ticket. */
  what: string;
  machines: string[];
}

export interface NodeStatus {
  /** Its name for `run` and `inject`. Null if it is no machine, as with a bundle's node. */
  machine: string | null;
  /** An `unclean` node has yet to be fenced. */
  state: 'online' | 'offline' | 'pending' | 'unclean';
  standby: boolean;
  maintenance: boolean;
}

export interface ResourceStatus {
  /** Such as `ocf:heartbeat:IPaddr2`. */
  agent: string;
  /** The nodes on which it is active or starting, sorted. */
  runningOn: string[];
  promotedOn: string[];
  failed: boolean;
  managed: boolean;
}

/** What must hold under which faults. It needs a claim, and `under` or `underBoth`. A service is a virtual IP or a resource. */
export interface ClusterPromise {
  /** The clients of this service get their answers again. */
  served?: string;
  /** This service is never active or promoted on two nodes. */
  oneHolder?: string;
  /** The clients of this service lose no confirmed write, and can go on writing. */
  keepsWrites?: string;
  /** These machines are neither fenced nor reset, unless the fault takes them down. */
  staysUp?: readonly string[];
  /** Exactly one partition has quorum. */
  keepsQuorum?: true;
  /** This fence agent or device fences the lost node. */
  fencedBy?: string;
  /** These commands succeed once the cluster has dealt with the fault: `host# curl -f 192.168.90.200`. */
  succeeds?: string | readonly string[];
  /** Faults that are tried one at a time. */
  under?: readonly PromisedFault[];
  /** Two faults, of which one is tried at many moments of the recovery from the other. */
  underBoth?: readonly [PairedFault, PairedFault];
  /** The machines that the faults of `under` hit. Default: every node that serves no shared disks. */
  on?: readonly string[];
  /** The longest outage in seconds, up to 900. Default: 120. */
  within?: number;
}

export type PromisedFault =
  | 'power-off'
  | 'freeze'
  | 'panic'
  | 'reboot'
  | 'standby'
  | 'kill'
  | 'corosync'
  | 'isolate'
  | 'split'
  | 'link'
  | 'uplink'
  | 'storage-path'
  | 'quorum-device'
  | 'restart';

export type PairedFault =
  'power-off' | 'reset' | 'reboot' | 'freeze' | 'link' | 'storage-path' | 'kill' | 'corosync' | 'fence-outage';

export interface Judgement {
  verdict: 'kept' | 'broken' | 'unjudged';
  /** What was tried and seen, for people to read. */
  text: string;
  /** The titles of the trials that passed. Judging stops at the first that doesn't. */
  passedTrials: string[];
}

export interface StressOptions extends AbortOptions {
  /** Also tries pairs of faults. */
  pairs?: boolean | undefined;
}

export interface StressReport {
  /** `failed`: there are findings. `unjudged`: there are none, but something could not be judged. */
  verdict: 'passed' | 'failed' | 'unjudged';
  /** The report of `quorate stress --full`, for people to read. */
  text: string;
  /** One for each cause. */
  findings: StressFinding[];
  scenarios: StressScenario[];
}

export interface StressFinding {
  text: string;
  /** The ids of the scenarios that show it. */
  scenarios: string[];
  /** Commands that removed it in a copy, possibly together with the other findings' cures. Empty if none did. */
  cure: { machine: string; command: string }[];
}

export interface StressScenario {
  /** Such as `power-off:node1`. */
  id: string;
  title: string;
  /** `single-point`: the loss of a single point of failure explains all that went wrong. */
  verdict: 'passed' | 'failed' | 'single-point' | 'skipped' | 'unjudged';
  /** The services that a client missed, each with the longest outage of the timings that were tried. */
  outages: { service: string; seconds: number; recovered: boolean }[];
  /** The machines that were fenced. */
  fenced: string[];
}
