import type { Extent, Signed } from './medium';

declare module './medium' {
  interface Contents {
    pv: PvLabel;
    exceptions: ExceptionStore;
  }
}

declare module './storage' {
  interface Backings {
    /** A logical volume that has snapshots. Devices by the kernel's names. */
    origin: { real: string; stores: string[] };
    snapshot: { real: string; store: string };
  }
}

/** The head of a physical volume. Its UUID is the signature's. Bytes. */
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
  /** Counts the changes: of the copies on the PVs the highest holds. */
  seqno: number;
  /** Bytes. */
  extentSize: number;
  /** The host that owns it; empty: any may use it. */
  systemId: string;
  /** Of a shared VG: the cluster whose DLM holds its locks. Else empty. */
  cluster: string;
  exported: boolean;
  autoactivation: boolean;
  tags: string[];
  pvs: PhysicalVolume[];
  lvs: LogicalVolume[];
}

export interface PhysicalVolume {
  uuid: string;
  /** Its path on the machine that wrote last: only for messages. */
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
  segments: Area[];
  /** Of a snapshot: the name of the LV that it was taken of. Its own extents hold the exception store. */
  origin?: string;
  /** The snapshot goes back into its origin at the next activation. */
  merging?: true;
}

/** Extents of one PV, by its UUID, that follow each other. */
export interface Area {
  pv: string;
  start: number;
  extents: number;
}

/** What a snapshot shows, and how many bytes of that it can no longer share with its origin. */
export interface ExceptionStore {
  /** Null: it has overflowed, and is lost. */
  readonly extents: readonly Extent[] | null;
  readonly used: number;
}
