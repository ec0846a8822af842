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
  outOfSync: number;
  /** The device size last agreed with the peer. */
  size?: number;
}

/** A resource's state in one machine's kernel. */
export interface DrbdResource {
  name: string;
  minor: number;
  role: DrbdRole;
  /** Promoted by being opened, and demoted when closed. */
  isAutoPromoted?: true;
  /** The options of all sections, including handlers, as last passed to the kernel. */
  options: Record<string, string>;
  disk?: DrbdDisk;
  /** The generation that applications on the primary have seen. No other generation may replace it. */
  exposed?: string;
  peerName: string;
  /** Absent: StandAlone. */
  link?: { local: Endpoint; remote: Endpoint; discardsData: boolean };
  /** The last known state of the peer, while the connection appears to be up. */
  peer?: { machine: string; resource: string; session: number; role: DrbdRole; disk: DiskState };
  sync?: DrbdSync;
  /** State of the fence-peer handler. */
  fencing?: 'running' | 'failed';
  /** KiB. */
  counters: { sent: number; received: number; written: number; read: number };
  /** The states last written to the kernel log. */
  logged: Record<string, string>;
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
