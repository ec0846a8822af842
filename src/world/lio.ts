import type { Extent } from './medium';

/** Those settings of an object that aren't at their defaults. */
export type Settings = Record<string, string>;

/** The kernel's SCSI target. Its lists are in the order of configfs: the newest first. */
export interface Lio {
  backstores: Backstore[];
  targets: Target[];
  /** CHAP for discovery, with `enable`. */
  discovery: Settings;
}

export type Plugin = 'block' | 'fileio' | 'pscsi' | 'ramdisk';

/** A storage object: what initiators see as one disk, by however many LUNs. */
export interface Backstore {
  /** `fileio/sdb`. */
  id: string;
  plugin: Plugin;
  name: string;
  /** The file or device as it was named; a ramdisk has none. */
  path?: string;
  /** The kernel's name for it, where it is a device. */
  device?: string;
  /** What lies in a ramdisk. */
  extents?: readonly Extent[];
  /** Bytes. */
  size: number;
  /** The unit serial number, from which the disk's WWN follows. */
  serial: string;
  readOnly?: true;
  /** A ramdisk that keeps nothing. */
  nullio?: true;
  attributes: Settings;
  reservations: Reservations;
}

/** SCSI-3 persistent reservations of one disk. */
export interface Reservations {
  generation: number;
  /** The oldest first. */
  registrations: Registration[];
  /** Type of the reservation that is held: 5 is "Write Exclusive, registrants only". */
  type?: number;
  /** APTPL: they outlast the target's power. */
  persistent?: true;
  /** Those who have lost their keys and haven't been told yet. */
  preempted?: Path[];
}

/** An I_T nexus: one initiator's port and one of a target. Keys belong to it, not to a machine. */
export interface Path {
  initiator: string;
  /** Twelve hexadecimal digits that tell the sessions of one initiator apart. */
  isid: string;
  target: string;
  tag: number;
}

export interface Registration extends Path {
  /** Hexadecimal, without `0x` and leading zeros. */
  key: string;
  holder?: true;
}

export interface Target {
  wwn: string;
  groups: PortalGroup[];
}

/** A TPG. */
export interface PortalGroup {
  tag: number;
  enabled: boolean;
  attributes: Settings;
  parameters: Settings;
  auth: Settings;
  portals: Portal[];
  luns: Lun[];
  acls: Acl[];
  sessions: TargetSession[];
  lastSid: number;
}

export interface Portal {
  address: string;
  port: number;
}

export interface Lun {
  index: number;
  /** Its id. */
  backstore: string;
  alias: string;
}

export interface Acl {
  /** The initiator's name. */
  wwn: string;
  attributes: Settings;
  auth: Settings;
  luns: MappedLun[];
}

export interface MappedLun {
  /** The number that the initiator sees. */
  index: number;
  /** The number in the portal group. */
  lun: number;
  alias: string;
  readOnly?: true;
}

/** A TCP connection of iSCSI, as both of its ends know it. */
export interface Wire {
  /** No other one in the world has it. */
  id: number;
  /** Names of the machines. */
  client: string;
  server: string;
  from: Portal;
  to: Portal;
}

export interface TargetSession {
  sid: number;
  initiator: string;
  isid: string;
  alias: string;
  wire: Wire;
}
