import type { RingId } from './corosync';
import type { Millis } from './time';

/** How a quorum device chooses the partition that gets its votes. */
export type DeviceAlgorithm = 'ffsplit' | 'lms' | '2nodelms' | 'test';

/** The result of the heuristics: whether all their commands succeeded. */
export type HeuristicsResult = 'undefined' | 'pass' | 'fail';

/** `quorum.device` of corosync.conf as corosync-qdevice reads it at its start, every default filled in. Times in ms. */
export interface QdeviceSettings {
  clusterName: string;
  host: string;
  port: number;
  algorithm: DeviceAlgorithm;
  tieBreaker: 'lowest' | 'highest' | number;
  /** In a tie the partition that had the votes before is preferred. */
  keepActive: boolean;
  tls: 'on' | 'off' | 'required';
  timeout: Millis;
  syncTimeout: Millis;
  connectTimeout: Millis;
  heartbeat: Millis;
  /** null: switched off. */
  heuristics: HeuristicsSettings | null;
}

/** Commands whose success breaks ties between partitions. Times in ms. */
export interface HeuristicsSettings {
  /** `on`: run at regular intervals as well as on changes. */
  mode: 'on' | 'sync';
  timeout: Millis;
  syncTimeout: Millis;
  interval: Millis;
  /** Commands, by the name after `exec_`. */
  commands: Record<string, string>;
}

/** corosync-qdevice, the daemon on a cluster node that asks qnetd for the device's votes. */
export interface QdeviceState {
  pid: number;
  settings: QdeviceSettings;
  link: QdeviceLink;
  /** It is standing still, and misses its timers and messages. */
  stalled?: true;
  /** Whether the device votes for this node's partition; null if undecided. */
  castVote: boolean | null;
  /** When the current vote was first reported to votequorum; null if it hasn't been. */
  polledSince: Millis | null;
  /** The latest result, and the latest of each occasion. */
  heuristics: HeuristicsResult;
  results?: HeuristicsResults;
  /** The heuristics run in progress: how many commands remain, and whether one has failed. */
  trial?: { number: number; occasion: HeuristicsOccasion; left: number; hasFailed: boolean };
}

/** What triggers heuristics: connecting to qnetd, a membership change, or the interval. */
export type HeuristicsOccasion = 'connect' | 'membership' | 'regular';
export type HeuristicsResults = Partial<Record<HeuristicsOccasion, HeuristicsResult>>;

/** Its connection to qnetd. */
export type QdeviceLink =
  | { state: 'connecting' }
  /** The connection failed, and is retried after a pause. */
  | { state: 'failed' }
  | {
      state: 'connected';
      since: Millis;
      /** Machine that qnetd runs on, and the daemon's process there. */
      server: string;
      serverPid: number;
      /** Since when packets haven't been getting through; null while they do. */
      cutSince: Millis | null;
    };

/** corosync-qnetd, the daemon on a machine outside the clusters that decides who gets the votes. */
export interface QnetdState {
  pid: number;
  port: number;
  tls: 'on' | 'off' | 'required';
  /** Connected nodes, in order of connection. */
  clients: QnetdClient[];
  /** Nodes of each cluster that got the votes last, by the cluster's name. */
  active: Record<string, number[]>;
}

export interface QnetdClient {
  /** Machine that its daemon runs on, and the daemon's process there. */
  machine: string;
  pid: number;
  address: string;
  port: number;
  since: Millis;
  cluster: string;
  nodeId: number;
  algorithm: DeviceAlgorithm;
  tieBreaker: 'lowest' | 'highest' | number;
  keepActive: boolean;
  heartbeat: Millis;
  tls: boolean;
  configured: number[];
  ring: RingId;
  members: number[];
  heuristics: HeuristicsResult;
  results?: HeuristicsResults;
  /** When it last sent a message other than a heartbeat. */
  heardAt: Millis;
  /** The vote it was sent last; null: none yet. */
  vote: boolean | null;
  /** Its last message hasn't been answered yet. */
  waiting: boolean;
  /** Its last message changed nothing. */
  unchanged: boolean;
}
