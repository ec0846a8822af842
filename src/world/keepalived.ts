import type { Millis } from './time';

export type VrrpState = 'INIT' | 'BACKUP' | 'MASTER' | 'FAULT';

/** keepalived's VRRP process. */
export interface Keepalived {
  pid: number;
  /** Started with `--log-detail`. */
  logsDetail: boolean;
  instances: VrrpInstance[];
  groups: SyncGroup[];
  scripts: TrackedScript[];
  /** The interfaces in use that were down when it last looked. */
  downDevices: string[];
  processes: TrackedProcess[];
  files?: TrackedFile[];
}

export interface VrrpInstance {
  name: string;
  config: VrrpConfig;
  state: VrrpState;
  /** The configured priority, adjusted by the weights of what it tracks. */
  priority: number;
  /** When an advertisement was sent or accepted. Later ones follow at `intervalMs`, without being stored. */
  advertAt: Millis;
  /** The master's advertisement interval, which a backup learns in VRRP version 3. */
  intervalMs: Millis;
  /** When `preempt_delay` ends. */
  preemptAt?: Millis;
  /** Its master is gone, but another instance of its sync group still has one. */
  awaitsGroup?: true;
  hasAdvertised?: true;
}

/** A `vrrp_instance` block. */
export interface VrrpConfig {
  name: string;
  device: string;
  routerId: number;
  version: number;
  priority: number;
  startsAsMaster: boolean;
  intervalMs: Millis;
  preempts: boolean;
  preemptDelayMs: Millis;
  /** Null without authentication. */
  password: string | null;
  source: string | null;
  /** Empty for multicast. */
  peers: string[];
  multicastGroup: string;
  /** Whether the master accepts packets for the virtual addresses. */
  accepts: boolean;
  tracksDevice: boolean;
  addresses: VirtualAddress[];
  tracks: VrrpTrack[];
  notify: NotifyScript[];
}

export interface VirtualAddress {
  address: string;
  prefix: number;
  device: string;
  label: string | null;
  broadcast: string | null;
  isAdvertised: boolean;
}

export interface VrrpTrack {
  kind: 'script' | 'interface' | 'process' | 'file';
  name: string;
  /** Added while it is up if positive, or while it is down if negative. With 0, being down is a fault. */
  weight: number;
  isReversed: boolean;
}

export interface KeepalivedCommand {
  argv: string[];
  user: string;
}

export interface NotifyScript extends KeepalivedCommand {
  /** The state for which it runs. Null for every state, which it then gets as an argument. */
  state: string | null;
}

export interface SyncGroup {
  name: string;
  members: string[];
  notify: NotifyScript[];
  state: VrrpState;
}

export interface TrackedProcess {
  name: string;
  command: string;
  matchesFullCommand: boolean;
  quorum: number;
  isUp: boolean;
}

export interface TrackedScript extends KeepalivedCommand {
  name: string;
  intervalMs: Millis;
  timeoutMs: Millis;
  rise: number;
  fall: number;
  /** Null until its first result. */
  isUp: boolean | null;
  status: number;
  /** The number of consecutive results that contradict `isUp`. */
  streak: number;
  startedAt: Millis;
  isRunning: boolean;
  /** The world has changed since its last run began. */
  isStale: boolean;
}

/** A `track_file`, whose number changes an instance's priority or takes it out of service. */
export interface TrackedFile {
  name: string;
  path: string;
  /** As last read. A missing file, or one without a number, counts as 0. */
  value: number;
  /** What `init_file` writes. */
  initial?: { value: number; overwrites: boolean };
}
