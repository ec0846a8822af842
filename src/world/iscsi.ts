import type { Path, Portal, Settings, Wire } from './lio';
import type { Millis } from './time';

declare module './storage' {
  interface Backings {
    iscsi: { sid: number; lun: number };
  }
}

/** A machine's iSCSI initiator. Sessions are the kernel's: they outlive iscsid, but only it can repair them. */
export interface Initiator {
  /** While iscsid runs: the name that it read when it started, empty if it found none. */
  daemon?: { pid: number; name: string };
  sessions: Session[];
  lastSid: number;
  /** Why the latest logins have failed, by session id: iscsiadm's exit status. */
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
  /** What both sides have agreed on. */
  negotiated: Settings;
  /** `NEW`: its first login isn't done. `FAILED`: I/O waits for it to come back. `FREE`: it was away too long, and I/O fails. */
  state: 'NEW' | 'LOGGED_IN' | 'FAILED' | 'FREE';
  /** When it was made, or last lost its connection, and the logins tried since. */
  since: Millis;
  attempts: number;
  /** While it is logged in. */
  wire?: Wire;
  /** Nothing gets through, and the initiator hasn't noticed yet. */
  silent?: true;
  disks: SessionDisk[];
}

export interface SessionDisk {
  lun: number;
  /** The kernel's name. */
  device: string;
  /** Number of its /dev/sg. */
  generic: number;
  /** The administrator has set it so. */
  offline?: true;
}
