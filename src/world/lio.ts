import type { Extent } from './medium';

/** The settings of an object that differ from their defaults. */
export type Settings = Record<string, string>;

/** The kernel's SCSI target. Its lists are in the order of configfs: the newest first. */
export interface Lio {
  backstores: Backstore[];
  targets: Target[];
  /** CHAP for discovery, with `enable`. */
  discovery: Settings;
}

export type Plugin = 'block' | 'fileio' | 'pscsi' | 'ramdisk';

/** A storage object: one disk, which any number of LUNs may export. */
export interface Backstore {
  /** `fileio/sdb`. */
  id: string;
  plugin: Plugin;
  name: string;
  /** The file or device as it was named; a ramdisk has none. */
  path?: string;
  /** The kernel device name, if it is backed by a device. */
  device?: string;
  /** The contents of a ramdisk. */
  extents?: readonly Extent[];
  /** Bytes. */
  size: number;
  /** The unit serial number, from which the disk's WWN follows. */
  serial: string;
  readOnly?: true;
  /** A ramdisk that discards writes. */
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
  /** APTPL: the reservations survive a power loss of the target. */
  persistent?: true;
  /** Initiators whose keys were preempted and who haven't been notified yet. */
  preempted?: Path[];
}

/** An I_T nexus: a pair of initiator and target ports. Keys belong to a nexus, not to a machine. */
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

/** A target portal group (TPG). */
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
  /** The backstore's id. */
  backstore: string;
  alias: string;
}

export interface Acl {
  /** The initiator's name. */
  wwn: string;
  /** targetcli shows ACLs with the same tag as one, and keeps them alike. */
  tag?: string;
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

/** An iSCSI TCP connection, recorded at both ends. */
export interface Wire {
  /** Unique in the world. */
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
