import type { Weakness } from './fault';
import type { Millis } from './time';

/**
 * Runtime state of one machine's corosync daemon; null on the machine while it isn't running. It is this node's belief,
 * which may be stale or differ from its peers'. Compare several nodes to learn about the cluster.
 */
export interface CorosyncState {
  nodeId: number;
  pid: number;
  startedAt: Millis;
  /** `starting` until the service engines are loaded and the first ring is formed; `leaving` once told to stop. */
  phase: 'starting' | 'running' | 'leaving';
  /** When the daemon was stopped by a signal; null while it runs. A stopped daemon neither sends nor answers. */
  frozenSince: Millis | null;
  /** When it last resumed after its links had timed out. */
  thawedAt?: Millis;
  /** The settings from corosync.conf at start or at the last reload. */
  settings: CorosyncSettings;
  /** The number of reloads. */
  reloads: number;
  /** Own address on each link, by link number. */
  localAddresses: Record<string, string>;
  /** knet's view of its links, by peer node id and then by link number. */
  links: Record<string, Record<string, LinkState>>;
  totem: TotemState;
  quorum: VotequorumState;
  /** Every node that was ever seen since the start, by node id. */
  known: Record<string, KnownMember>;
  /** Digest of the authkey read at start, null without encryption: nodes with different keys don't hear each other. */
  key: string | null;
  /** cmap keys that were set or deleted (null) by hand. They override the derived keys. */
  cmap: Record<string, CmapValue | null>;
}

/** How one node reaches another over one link. */
export interface LinkState {
  localAddress: string;
  remoteAddress: string;
  /** Up as knet sees it; lags behind the network. */
  connected: boolean;
  /** Whether packets passed in both directions at the last check. `connected` follows this with a delay. */
  passes: boolean;
  /** Whether packets reach the peer, regardless of the other direction. */
  sends: boolean;
  /** When the first ping will be lost after packets stopped passing. An outage that ends earlier goes unnoticed. */
  pingLostAt: Millis | null;
  /** When `connected` will change, unless the network changes first. */
  dueAt: Millis | null;
  /** Largest payload found; 469 until path MTU discovery ran. */
  mtu: number;
  upCount: number;
  downCount: number;
  /** Present while the link passes packets, but loses or delays some. */
  weakness?: Weakness;
  /** When lost or late pings will take the link down, although it passes packets. */
  failsAt?: Millis;
  /** Until when the link, having come back, survives a few lost pings. */
  graceUntil?: Millis;
  heartbeats?: HeartbeatTally;
}

/** A link's pings up to its last change. The counts are expected values, and so may be fractions. */
export interface HeartbeatTally {
  until: Millis;
  sent: number;
  answered: number;
  totalLatencyMs: number;
  /** The extremes of the average so far, which are what knet reports as those of the latency. */
  extremesMs?: { lowest: number; highest: number };
}

/** The messages of a ring with a weak link. */
export interface RingTraffic {
  /** The number of the last message. */
  sequence: number;
  /** The rotations left until the ring counts as idle. */
  busyRotations: number;
  missed: MissedMessage[];
}

export interface MissedMessage {
  sequence: number;
  /** Node ids. */
  missedBy: number[];
  /** How often the token has gone round since the message was sent. */
  rotations: number;
}

/** Identity of a ring: the lowest node id of its members and a number that grows with every membership. */
export interface RingId {
  representative: number;
  sequence: number;
}

/** One node's state in the totem membership protocol. */
interface TotemState {
  state: 'operational' | 'gather' | 'commit' | 'recovery';
  /** The current ring or, while a new one is forming, the previous one. */
  ring: RingId;
  /** Its members by node id, ascending. */
  members: number[];
  /** The join messages received so far, while gathering. */
  gather: GatherState | null;
  /** Since when the token has been missing; null while it circulates. */
  tokenMissingSince: Millis | null;
  /** Highest ring sequence heard of. */
  highestSequence: number;
  /** Nodes that have left cleanly since the current ring was formed. */
  leftCleanly: number[];
  /** Synchronization of the services with the present ring hasn't ended yet. */
  synchronizing: boolean;
  /** On a ring with a weak link: the token's rotations that the synchronization still needs. */
  syncRotations?: number;
  /** Kept by the representative of a ring with a weak link. */
  traffic?: RingTraffic;
  /** Members that were in another ring since the services last synchronized. */
  rejoined?: number[];
  /** When the present ring was formed. */
  formedAt?: Millis;
  counters: TotemCounters;
}

export interface GatherState {
  /** Node ids of all who take part. */
  processors: number[];
  /** Nodes declared failed. */
  failed: number[];
  /** Nodes whose join messages list the same processors and failures. */
  agreed: number[];
  since: Millis;
  /** Excluded by a member of the old ring. It forms a ring alone only after its next consensus timeout. */
  excluded: boolean;
}

interface TotemCounters {
  gatherEntered: number;
  commitEntered: number;
  recoveryEntered: number;
  operationalEntered: number;
  operationalTokenLost: number;
  consensusTimeouts: number;
  commitTokenLost?: number;
  retransmitted?: number;
}

/** votequorum's state on one node. */
export interface VotequorumState {
  quorate: boolean;
  /** The membership that the services synchronized with last: what clients see. Lags behind totem's. */
  ring: RingId;
  members: number[];
  /** The membership before this one. */
  previousMembers?: number[];
  /** Whether that one had quorum. */
  wasQuorate?: boolean;
  expectedVotes: number;
  /** Votes needed. */
  needed: number;
  /** Sum of the votes of the members (and of the quorum device). */
  totalVotes: number;
  /** Votes of each node by node id. */
  votes: Record<string, number>;
  /** The votes that each other node reported last, by node id. A node without a quorum provider reports none. */
  reportedVotes?: Record<string, number>;
  /** The expected votes that each node reported, by node id. The highest is displayed. */
  expectedByNode: Record<string, number>;
  /** wait_for_all is in effect: no quorum until all nodes have been seen at once. */
  waiting: boolean;
  twoNode: boolean;
  /** Lowest and highest node of the last quorate partition: they break ties. Null: never quorate since the daemon's start. */
  ends: { lowest: number; highest: number } | null;
  /** Expected votes never fall below this by allow_downscale. */
  expectedBarrier: number;
  device: QuorumDeviceState | null;
}

/** A registered quorum device (qdevice) as votequorum sees it. */
export interface QuorumDeviceState {
  name: string;
  votes: number;
  /** It has polled within the timeout. */
  alive: boolean;
  /** It gives its votes to this node's partition. */
  votesCast: boolean;
  masterWins: boolean;
  /** The ring id of its latest poll. */
  polledRing?: RingId;
}

interface KnownMember {
  /** The simulated machine it runs on. */
  machine: string;
  /** As cmap prints it: `r(0) ip(192.168.90.110) `. */
  address: string;
  joinCount: number;
  status: 'joined' | 'left';
  configVersion: number;
}

export interface CmapValue {
  type: 'u8' | 'i8' | 'u16' | 'i16' | 'u32' | 'i32' | 'u64' | 'i64' | 'flt' | 'dbl' | 'str' | 'bin';
  /** Numbers as decimal text, so that 64 bits survive. */
  value: string;
}

/** The effective configuration: corosync.conf with all defaults filled in. */
export interface CorosyncSettings {
  clusterName: string;
  transport: 'knet' | 'udp' | 'udpu';
  /** Whether knet sends on its best link, on all or on each in turn; absent: `passive`. */
  linkMode?: string;
  /** All nodes of the nodelist in its order. */
  nodes: CorosyncNode[];
  totem: TotemSettings;
  quorum: QuorumSettings;
  /** Cipher and hash; `none` when the traffic isn't encrypted. */
  crypto: { model: string; cipher: string; hash: string };
  configVersion: number;
  logging: LoggingSettings & {
    /** `on` where absent. */
    timestamp?: 'off' | 'hires';
    /** The subsystems that have a `logger_subsys` section. */
    subsystems?: (LoggingSettings & { name: string })[];
  };
  /** corosync.conf as cmap shows it: key and value of every line, e.g. `totem.version`. */
  entries: {
    key: string;
    value: string;
    /** The key was written with dots instead of sections, so corosync stores its value as text. */
    isText?: true;
  }[];
}

export interface LoggingSettings {
  toSyslog: boolean;
  toLogfile: boolean;
  logfile: string | null;
  debug: boolean;
  /** The least urgent syslog priority that is written, as a number. `info` where absent. */
  syslogPriority?: number;
  logfilePriority?: number;
}

export interface CorosyncNode {
  nodeId: number;
  name: string | null;
  /** Address or name of each link by link number. */
  addresses: Record<string, string>;
  votes: number;
}

/** Times in ms. */
export interface TotemSettings {
  token: Millis;
  consensus: Millis;
  tokenRetransmit: Millis;
  hold: Millis;
  join: Millis;
  merge: Millis;
  downcheck: Millis;
  sendJoin: Millis;
  /** Percent of the token timeout after which a warning is logged; 0 = never. */
  tokenWarning: number;
  retransmitsBeforeLoss: number;
  /** By link number. */
  interfaces: Record<string, InterfaceSettings>;
}

export interface InterfaceSettings {
  port: number;
  pingInterval: Millis;
  pingTimeout: Millis;
  pongCount: number;
  priority: number;
  transport: 'udp' | 'sctp';
}

export interface QuorumSettings {
  /** `corosync_votequorum`, or null for none. No daemon starts with another. */
  provider: string | null;
  /** As configured; null = counted from the nodelist. */
  expectedVotes: number | null;
  twoNode: boolean;
  waitForAll: boolean;
  autoTieBreaker: boolean;
  /** `lowest`, `highest` or node ids in order of preference. */
  autoTieBreakerNode: 'lowest' | 'highest' | number[];
  lastManStanding: boolean;
  lastManStandingWindow: Millis;
  allowDownscale: boolean;
  /** The quorum device's section, if configured. */
  device: {
    model: string;
    votes: number;
    /** `votes` is written in the configuration, and is not the default. */
    hasSetVotes?: boolean;
    settings: Record<string, string>;
    /** How long a silent device still counts as alive. */
    timeout?: Millis;
    /** How long a new membership waits for the device's vote. */
    syncTimeout?: Millis;
  } | null;
}
