import type { Millis } from './time';

declare module './medium' {
  interface Contents {
    drbd: DrbdMetadata;
  }
}

declare module './storage' {
  interface Backings {
    drbd: { resource: string };
  }
}

export type DrbdRole = 'Primary' | 'Secondary';
export type DiskState = 'Diskless' | 'Inconsistent' | 'Outdated' | 'Consistent' | 'UpToDate';

/** A replica's on-disk metadata, stored after the data or on a separate device. Sizes are in KiB. */
export interface DrbdMetadata {
  /** UUID of the current data generation. A new generation starts with the first write that the peer misses. */
  current: string;
  /** The last generation shared with the peer, and when the two diverged. */
  base?: { uuid: string; time: Millis };
  /** Earlier generations, newest first. */
  history: string[];
  state: Exclude<DiskState, 'Diskless'>;
  /** The peer's data is known to be outdated, so it won't be promoted. */
  peerOutdated?: true;
  /** The same for the peers of further connections, by name. */
  othersOutdated?: string[];
  outOfSync: number;
  /** The device size last agreed with the peer. */
  size?: number;
  /** The `node-id` under which DRBD 9 first attached it, if the configuration gave one. */
  nodeId?: number;
  /** The UUID of a file system that was on one disk when the first resync was skipped. A real peer never gets it. */
  uncopied?: string;
}

/** One volume's connection to one other host. */
export interface DrbdConnection {
  peerName: string;
  /** The peer is configured without a disk. */
  isPeerClient?: true;
  /** Absent: StandAlone. */
  link?: { local: Endpoint; remote: Endpoint; discardsData: boolean };
  /** The last known state of the peer, while the connection appears to be up. */
  peer?: { machine: string; resource: string; connection?: string; session: number; role: DrbdRole; disk: DiskState };
  sync?: DrbdSync;
  /** State of the fence-peer handler. */
  fencing?: 'running' | 'failed';
  /** The states last written to the kernel log. */
  logged: Record<string, string>;
}

/** One volume of a resource in one machine's kernel, with its first connection. All volumes of a resource have the same role. */
export interface DrbdResource extends DrbdConnection {
  name: string;
  /** Absent: 0. */
  volume?: number;
  minor: number;
  role: DrbdRole;
  /** Promoted by being opened, and demoted when closed. */
  isAutoPromoted?: true;
  /** Configured without a disk. */
  isClient?: true;
  /** The options of all sections, including handlers, as last passed to the kernel. */
  options: Record<string, string>;
  disk?: DrbdDisk;
  /** The generation that applications on the primary have seen. No other generation may replace it. */
  exposed?: string;
  /** The connections to a third host and further ones. */
  others?: DrbdConnection[];
  /** With such connections: the hosts known to lack the current generation, and whether it had quorum at the last change. */
  behind?: string[];
  wasQuorate?: boolean;
  /** KiB. */
  counters: { sent: number; received: number; written: number; read: number };
}

export interface DrbdDisk {
  device: string;
  /** KiB available for data. */
  room: number;
  metaDevice: string;
  metaOffset: number;
  meta: DrbdMetadata;
}

export interface Endpoint {
  address: string;
  port: number;
}

/** One side's state of a resync or online verify. Sizes are in KiB. */
export interface DrbdSync {
  state: 'SyncSource' | 'SyncTarget' | 'VerifyS' | 'VerifyT';
  total: number;
  left: number;
  /** KiB per second. */
  rate: number;
  began: Millis;
  pausedBy?: 'user' | 'peer';
}
