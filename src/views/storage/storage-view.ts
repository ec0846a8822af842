/** What is on the shared disks, what each machine knows of them, and the sessions in between. */
export interface StorageView {
  readonly disks: readonly DiskContents[];
  readonly targets: readonly TargetView[];
  readonly sessions: readonly SessionView[];
  readonly layers: readonly StackLayer[];
  readonly locks: readonly LockView[];
  readonly mirrors: readonly MirrorCopy[];
  /** Absent if there are none, and empty if they are for the student to find. */
  readonly localExports?: readonly LocalExport[];
}

/** A directory on a node's own disk that a service of the cluster exports for writing. */
export interface LocalExport {
  readonly service: string;
  readonly machine: string;
  readonly path: string;
}

export const NO_STORAGE: StorageView = { disks: [], targets: [], sessions: [], layers: [], locks: [], mirrors: [] };

/** A stretch of a disk, in bytes from the disk's start. */
export interface Stretch {
  readonly start: number;
  readonly size: number;
}

/** It has the id of its `DiskView`. */
export interface DiskContents {
  readonly id: string;
  /** Absent for a disk image, and for a backstore that no target exports. */
  readonly lun?: number;
  /** Empty if the disk is blank, or can't be read. */
  readonly areas: readonly Area[];
}

/** A partition, or the whole of a disk that has none. */
export interface Area extends Stretch {
  readonly id: string;
  readonly partition?: number;
  /** Present on a physical volume. Its name is empty until it belongs to a volume group. */
  readonly group?: GroupView;
  readonly volumes: readonly VolumeView[];
}

export interface GroupView {
  readonly name: string;
  /** Empty if it has none. */
  readonly systemId: string;
  /** The machine that has this system ID, unless several have it. */
  readonly owner?: string;
  readonly isShared: boolean;
}

/** The part of a logical volume that lies in one area, or what lies in an area without LVM. */
export interface VolumeView extends Stretch {
  /** The same on every disk that it spans. */
  readonly id: string;
  /** Empty without LVM. */
  readonly name: string;
  /** As blkid names it, or `sbd`. Empty if nothing was found on it. */
  readonly content: string;
  /** The shared disks don't tell what it holds: it is a snapshot, or begins on another disk. */
  readonly isUnread?: boolean;
  /** The share of this stretch that its file system spans. */
  readonly filled: number;
  /** In Unix seconds. Known only for a logical volume. */
  readonly createdAt?: number;
  /** The latest files at the top of a cluster file system. */
  readonly files?: readonly string[];
}

export interface TargetView {
  readonly name: string;
  readonly server: string;
  readonly lunCount: number;
  /** It admits initiators that have no ACL. */
  readonly isOpen: boolean;
  readonly acls: readonly AclView[];
}

interface AclView {
  readonly name: string;
  /** Those that present this initiator name. */
  readonly machines: readonly string[];
  /** Those that have it in their file, while their iscsid still presents another. */
  readonly awaitingRestart?: readonly string[];
}

/** An iSCSI session or node record, or the hypervisor's attachment of shared images. */
export interface SessionView {
  readonly id: string;
  readonly machine: string;
  /** Empty while no machine serves the target. */
  readonly server: string;
  /** Absent for disk images. */
  readonly iscsi?: { readonly target: string; readonly portal: string };
  /** `known`: discovered, but not logged in. `waiting`: I/O is held back until it reconnects. `failed`: I/O fails. */
  readonly state: 'known' | 'up' | 'waiting' | 'failed';
}

/**
 * `guest`: a virtual machine runs from the layer below. `export`: the NFS server exports it. `share`: an NFS mount.
 * `directory`: clients have mounted it, but it lies on the machine's own disk.
 */
export type LayerKind =
  'device' | 'multipath' | 'partition' | 'drbd' | 'volume' | 'mount' | 'guest' | 'directory' | 'export' | 'share';

/** Why a layer waits, or can't be used. */
export type Obstacle =
  | 'inactive'
  | 'foreign'
  | 'secondary'
  | 'blocked'
  | 'io-error'
  | 'reservation'
  | 'locks'
  | 'grace'
  | 'no-server'
  | 'stale-handle';

/** What becomes of writes. `queued` ones wait for the path, and `locked` ones for the DLM. */
export type Flow = 'idle' | 'writes' | 'queued' | 'locked' | 'refused' | 'failed';

/** One layer of a machine's stack. */
export interface StackLayer {
  readonly id: string;
  readonly machine: string;
  readonly kind: LayerKind;
  readonly name: string;
  /** What commands call it: a device's path, a mount point, or `group/volume`. */
  readonly path: string;
  readonly state: 'used' | 'present' | 'waiting' | 'unusable';
  readonly obstacle?: Obstacle;
  /** The ids of the layers that it rests on. */
  readonly below: readonly string[];
  /** The shared disks that it rests on. A local disk is not among them. */
  readonly disks: readonly string[];
  /** The id of the area or volume that it stands for on those disks. */
  readonly region?: string;
  /** For a device, the id of its session. */
  readonly session?: string;
  /** For a device or a share. */
  readonly flow?: Flow;
  /** For a mount or a directory that NFS clients have mounted: the latest files that they find there. */
  readonly files?: readonly string[];
  /** For a share: the address that was mounted, and the machine that has it, or else answered last. */
  readonly source?: { readonly address: string; readonly server: string };
}

/** A machine's exclusive hold on a cluster file system. */
export interface LockView {
  readonly holder: string;
  readonly volume: string;
  readonly lockspace: string;
  /** The locked file's path from the top. Absent where the holder has failed: the others then wait for all that it held. */
  readonly file?: string;
}

/** One machine's disk of a DRBD mirror. */
export interface MirrorCopy {
  readonly machine: string;
  /** The latest files at the top of its file system. */
  readonly files: readonly string[];
}
