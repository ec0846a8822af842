import type { Extent, Signed } from './medium';
import type { Segment } from './storage';

declare module './medium' {
  interface Contents {
    pv: PvLabel;
    exceptions: ExceptionStore;
    /** A RAID image's superblock. The images with the most events have the current data. */
    raid: { readonly events: number };
  }
}

declare module './storage' {
  interface Backings {
    /** A logical volume that has snapshots. Devices by the kernel's names. */
    origin: { real: string; stores: string[] };
    snapshot: { real: string; store: string };
    raid1: { images: { data: Segment[]; superblock: Segment[] }[] };
  }
}

/** The label of a physical volume. Its UUID is in the signature. Sizes are in bytes. */
export interface PvLabel extends Signed {
  readonly size: number;
  /** Where its first extent begins. */
  readonly dataStart: number;
  /** Every PV of a group carries all of the group's metadata. */
  readonly vg?: VolumeGroup;
}

export interface VolumeGroup {
  name: string;
  uuid: string;
  /** Incremented on each change. Among the copies on the PVs, the highest wins. */
  seqno: number;
  /** Bytes. */
  extentSize: number;
  /** The host that owns it; empty: any may use it. */
  systemId: string;
  /** For a shared VG: the cluster whose DLM holds its locks. Otherwise empty. */
  cluster: string;
  exported: boolean;
  autoactivation: boolean;
  tags: string[];
  pvs: PhysicalVolume[];
  lvs: LogicalVolume[];
  moves?: Move[];
}

/** A pvmove that has neither finished nor been aborted. */
export interface Move {
  /** The name of its hidden LV, such as pvmove0. */
  name: string;
  /** The UUID of the PV that the extents leave. */
  source: string;
  /** The extents that receive the data. */
  reserved: Area[];
  /** The LVs that it locks, with the segments that they will have. */
  volumes: { uuid: string; segments: Area[] }[];
}

export interface PhysicalVolume {
  uuid: string;
  /** The device path on the machine that wrote the metadata last. Used only in messages. */
  hint: string;
  /** Bytes. */
  size: number;
  dataStart: number;
  extents: number;
  allocatable: boolean;
  tags: string[];
}

export interface LogicalVolume {
  name: string;
  uuid: string;
  createdOn: string;
  /** Unix seconds. */
  createdAt: number;
  writable: boolean;
  autoactivation: boolean;
  activationSkip: boolean;
  tags: string[];
  /** All of its extents. Those of a striped LV come in sets of equal areas, one for each stripe. */
  segments: Area[];
  /** For a striped LV: the number of stripes, and the bytes of each. */
  striping?: { stripes: number; size: number };
  /** For a raid1 LV: the number of copies. One that was lost and removed has no areas. */
  images?: number;
  /** For a snapshot: the name of its origin LV. Its own extents hold the exception store. */
  origin?: string;
  /** The snapshot is merged into its origin at the next activation. */
  merging?: true;
}

/** A contiguous range of extents on one PV, which is identified by UUID. */
export interface Area {
  pv: string;
  start: number;
  extents: number;
  /** In a raid1 LV: the copy that it belongs to, and whether it holds that copy's superblock. */
  image?: number;
  isMetadata?: true;
}

/** A snapshot's contents, and how many bytes of them differ from the origin. */
export interface ExceptionStore {
  /** Null once the snapshot has overflowed and become invalid. */
  readonly extents: readonly Extent[] | null;
  readonly used: number;
}
