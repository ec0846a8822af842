/** The fencing subject as data: for each node, the paths from the others to its power or its disks. */

export type HopKind =
  | 'asker'
  | 'device'
  | 'network'
  | 'bmc'
  | 'pdu'
  | 'hypervisor'
  | 'vcenter'
  | 'address'
  | 'disk'
  | 'login'
  | 'plug'
  | 'outlet'
  | 'ownKey'
  | 'key'
  | 'slot'
  | 'sbd'
  | 'watchdog'
  | 'machine';

export interface PathHop {
  readonly kind: HopKind;
  /** A name, address or key, as the tools print it. */
  readonly code?: string;
  readonly text?: string;
  /** Nothing has shown that it does its part: a missing key, or the sbd of a machine that is down. */
  readonly isIdle?: boolean;
}

export interface PathProblem {
  /** `bad`: the path doesn't fence its node. `warn`: it does now, but not after every fault. */
  readonly tone: 'bad' | 'warn';
  readonly hop: HopKind;
  readonly text: string;
  /** The agent reports success all the same, so a fencing travels the whole path. */
  readonly isSilent?: boolean;
  /** A node that counts as fenced by this path could go on writing. */
  readonly endangersData?: boolean;
}

/** What the latest fencing of the node is doing on a path, or has done. */
export interface PathActivity {
  readonly state: 'delayed' | 'running' | 'failed' | 'succeeded';
  readonly text: string;
}

export interface FencePath {
  readonly id: string;
  /** Which level it belongs to, or why it is in none. */
  readonly caption?: string;
  readonly hops: readonly PathHop[];
  /** Whether it is known how far it leads. */
  readonly isTried: boolean;
  readonly problem?: PathProblem;
  readonly activity?: PathActivity;
}

export interface FencedNode {
  readonly machine: string;
  /** In the order of their levels. */
  readonly paths: readonly FencePath[];
}
