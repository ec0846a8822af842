import type { Millis } from './time';

/** The distributed lock manager of one machine. Lockspaces are the kernel's, and outlive the daemon. */
export interface DlmState {
  daemon?: DlmDaemon;
  /** Newest first. */
  lockspaces: Lockspace[];
}

/** dlm_controld, which gives the kernel the membership and tells it when recovery is safe. */
export interface DlmDaemon {
  pid: number;
  startedAt: Millis;
  nodeId: number;
  cluster: string;
  /** Whether recovery waits for the fencing of failed nodes, and for quorum. */
  needsFencing: boolean;
  needsQuorum: boolean;
  /** Every daemon seen so far, including this one, by node id. */
  peers: Record<string, DlmPeer>;
}

export interface DlmPeer {
  machine: string;
  /** When the peer's daemon started. A restarted daemon has lost its earlier locks. */
  startedAt: Millis;
  /** `failed`: not yet fenced, so it may still believe that it holds its locks. */
  state: 'member' | 'failed' | 'gone';
  addedAt: Millis;
  removedAt?: Millis;
  failedAt?: Millis;
  fencedAt?: Millis;
  /** When it came back unfenced, in a partition at least as large as this one. */
  mergedAt?: Millis;
}

export interface Lockspace {
  name: string;
  /** Node ids, ascending, as of the last recovery that was finished. */
  members: number[];
  /** The number of recoveries, including those before this node joined. */
  generation: number;
  /** The membership change behind the last recovery. */
  change: { sequence: number; joined: number; removed: number; failed: number };
  /** Members that have failed since. Nothing is granted while there are any. */
  failed: number[];
  /** The locks of all members. */
  locks: DlmLock[];
  /** The process that joined it has died, and no other has adopted it. */
  orphaned?: true;
  /** The GFS2 file system that uses it: its kernel device name, its name in the log, and the locks that it holds, by path. */
  filesystem?: { device: string; fsid: string; glocks?: Record<string, DlmLock['mode']> };
}

export interface DlmLock {
  resource: string;
  node: number;
  mode: 'sh' | 'ex';
  /** Its process has died, so it blocks its own node too. */
  orphaned?: true;
}
