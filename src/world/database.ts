/** A connection to one run of a database server. */
export interface Link {
  readonly kind: 'mysql' | 'postgres';
  readonly from: string;
  readonly machine: string;
  readonly boot: number;
  readonly pid: number;
  /** Over TCP: the server's address and the client's. */
  readonly address?: string;
  readonly source?: string;
}

/** One end of a replication connection. */
export interface StreamEnd {
  /** The walsender or walreceiver process. */
  readonly pid: number;
  readonly link: Link;
  readonly slot: string;
  /** Since when the other end hasn't answered. */
  readonly silentSince?: number | undefined;
}

export interface Sender extends StreamEnd {
  readonly name: string;
  readonly user: string;
  readonly clientPort: number;
  readonly startedAt: string;
  readonly isStreaming: boolean;
  /** What the standby last reported. */
  readonly flushed: number;
  readonly replayed: number;
}

export interface Receiver extends StreamEnd {
  readonly senderPid: number;
  readonly host: string;
  readonly port: number;
  readonly start: number;
  readonly startTimeline: number;
  /** The upstream server's timeline when it was last examined. */
  readonly target?: number;
}

/** A transaction that is on the primary's disk, and waits for a synchronous standby. */
export interface WaitingCommit {
  readonly pid: number;
  readonly position: number;
  readonly needsReplay: boolean;
  readonly user: string;
  readonly database: string;
  readonly query: string;
  /** Its rows, as JSON. Other sessions don't see the changes yet. */
  readonly tables: readonly { path: string; added: readonly string[]; removed: readonly string[] }[];
}

/** A PostgreSQL server's part in replication, recovery and archiving. It is lost when the server ends. */
export interface ReplicationState {
  readonly isStandby?: boolean;
  readonly senders?: readonly Sender[];
  readonly waiting?: readonly WaitingCommit[];
  /** The positions of the commits whose wait was cancelled. */
  readonly cancelled?: readonly number[];
  readonly receiver?: Receiver | undefined;
  /** Why streaming last failed. */
  readonly failure?: string | undefined;
  readonly isPaused?: boolean;
  readonly hasStreamed?: boolean;
  /** When the last replayed transaction was committed. */
  readonly replayedTime?: number;
  readonly promotedAt?: number;
  /** The file that archive_command or restore_command is copying. */
  readonly copying?: string | undefined;
  readonly archiver?: { archived: number; lastArchived?: string; failed: number; lastFailed?: string };
}
