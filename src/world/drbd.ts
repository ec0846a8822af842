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

/** What a copy knows of itself. It lies behind the data, or on a device of its own. Sizes are KiB. */
export interface DrbdMetadata {
  /** Names this generation of the data. A new one begins with the first write that the peer doesn't get. */
  current: string;
  /** The last generation that the peer shared, and when the two parted. */
  base?: { uuid: string; time: Millis };
  /** Earlier ones, the latest first. */
  history: string[];
  state: Exclude<DiskState, 'Diskless'>;
  /** The peer is known not to go on with its own copy. */
  peerOutdated?: true;
  outOfSync: number;
  /** As last agreed with the peer. */
  size?: number;
}

/** A resource as one kernel has it. */
export interface DrbdResource {
  name: string;
  minor: number;
  role: DrbdRole;
  /** It became primary by being opened, and is so until it is closed. */
  isAutoPromoted?: true;
  /** Of all sections, the handlers too, as they were last given to the kernel. */
  options: Record<string, string>;
  disk?: DrbdDisk;
  /** The generation that a primary's users have seen: it takes no other in its place. */
  exposed?: string;
  peerName: string;
  /** Absent: StandAlone. */
  link?: { local: Endpoint; remote: Endpoint; discardsData: boolean };
  /** What was last heard of the peer, while the connection is believed to stand. */
  peer?: { machine: string; resource: string; session: number; role: DrbdRole; disk: DiskState };
  sync?: DrbdSync;
  /** The fence-peer handler. */
  fencing?: 'running' | 'failed';
  /** KiB. */
  counters: { sent: number; received: number; written: number; read: number };
  /** The states that the kernel's log has told of. */
  logged: Record<string, string>;
}

export interface DrbdDisk {
  device: string;
  /** KiB that data may take. */
  room: number;
  metaDevice: string;
  metaOffset: number;
  meta: DrbdMetadata;
}

export interface Endpoint {
  address: string;
  port: number;
}

/** A resync or an online verify, as one side has it. KiB. */
export interface DrbdSync {
  state: 'SyncSource' | 'SyncTarget' | 'VerifyS' | 'VerifyT';
  total: number;
  left: number;
  /** A second. */
  rate: number;
  began: Millis;
  pausedBy?: 'user' | 'peer';
}
