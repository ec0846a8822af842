import type { Path, Portal, Settings, Wire } from './lio';
import type { Millis } from './time';

declare module './storage' {
  interface Backings {
    iscsi: { sid: number; lun: number };
  }
}

/** A machine's iSCSI initiator. Sessions live in the kernel and outlive iscsid, but only iscsid can recover them. */
export interface Initiator {
  /** While iscsid runs: the name that it read when it started, empty if it found none. */
  daemon?: { pid: number; name: string };
  sessions: Session[];
  lastSid: number;
  /** iscsiadm's exit status for recently failed logins, by session id. */
  failures: Record<string, number>;
}

export interface Session extends Path {
  sid: number;
  /** Number of its SCSI host. */
  host: number;
  portal: Portal;
  iface: string;
  /** The node record as it was at the login. */
  settings: Settings;
  /** The parameters negotiated with the target. */
  negotiated: Settings;
  /**
   * `NEW`: the first login is pending. `FAILED`: I/O is blocked until it reconnects. `FREE`: recovery timed out, and
   * I/O fails.
   */
  state: 'NEW' | 'LOGGED_IN' | 'FAILED' | 'FREE';
  /** When it was created or last lost its connection, and the login attempts since. */
  since: Millis;
  attempts: number;
  /** Present while logged in. */
  wire?: Wire;
  /** Nothing gets through, and the initiator hasn't noticed yet. */
  silent?: true;
  disks: SessionDisk[];
}

export interface SessionDisk {
  lun: number;
  /** The kernel device name. */
  device: string;
  /** Number of its /dev/sg. */
  generic: number;
  /** Set offline by the administrator. */
  offline?: true;
}
