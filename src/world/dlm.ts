import type { Millis } from './time';

/** The distributed lock manager of one machine. Lockspaces are the kernel's, and outlive the daemon. */
export interface DlmState {
  daemon?: DlmDaemon;
  /** The latest first. */
  lockspaces: Lockspace[];
}

/** dlm_controld: it tells the kernel who is a member, and when it is safe to go on without one. */
export interface DlmDaemon {
  pid: number;
  startedAt: Millis;
  nodeId: number;
  cluster: string;
  /** Whether recovery waits for the fencing of failed nodes, and for quorum. */
  needsFencing: boolean;
  needsQuorum: boolean;
  /** Every daemon that it has met, itself included, by node id. */
  peers: Record<string, DlmPeer>;
}

export interface DlmPeer {
  machine: string;
  /** Of its daemon: one that has restarted holds no locks from before. */
  startedAt: Millis;
  /** `failed`: it may still believe that it holds its locks, and isn't fenced yet. */
  state: 'member' | 'failed' | 'gone';
  addedAt: Millis;
  removedAt?: Millis;
  failedAt?: Millis;
  fencedAt?: Millis;
}

export interface Lockspace {
  name: string;
  /** Node ids, ascending, as of the last recovery that was finished. */
  members: number[];
  /** Counts recoveries, also those before this node joined. */
  generation: number;
  /** What the last recovery was about. */
  change: { sequence: number; joined: number; removed: number; failed: number };
  /** Members that have failed since. Nothing is granted while there are any. */
  failed: number[];
  /** The locks of all members. */
  locks: DlmLock[];
  /** The GFS2 that it is for: the kernel's name of its device, and its name in the log. */
  filesystem?: { device: string; fsid: string };
}

export interface DlmLock {
  resource: string;
  node: number;
  mode: 'sh' | 'ex';
}
