/** A shared disk: the backstore of an iSCSI LUN, or a disk image on the hypervisor. */
export interface DiskView {
  readonly id: string;
  readonly name: string;
  /** The machine that serves it; empty while none does. */
  readonly server: string;
  /** The network that its initiators connect over; null if there are none. */
  readonly network: string | null;
  /** Bytes. */
  readonly size: number;
  /** Partitions, volumes and file systems on the disk. */
  readonly layers: readonly LayerView[];
  readonly users: readonly DiskUserView[];
  /** The keys that `sg_persist` would list. The disk keeps them, whatever becomes of their owners. */
  readonly keys: readonly KeyView[];
  readonly damage?: DamageView;
}

export interface KeyView {
  /** In hexadecimal. */
  readonly key: string;
  /** The machine that registered it, or else the initiator's name. */
  readonly owner: string;
  readonly holdsReservation: boolean;
}

export interface DamageView {
  /** A file system, or the system of a guest. */
  readonly of: 'filesystem' | 'guest';
  /** The first line of each file that was overwritten; absent if that is withheld. */
  readonly lost?: readonly string[];
}

/** A disk, partition or logical volume, with its contents. */
export interface LayerView {
  readonly name: string;
  readonly size: number;
  /** The type as the tools print it (`gpt`, `xfs`, `LVM2_member vg_web`); empty if unrecognized. */
  readonly content: string;
  readonly isDamaged?: boolean;
  readonly mountedAt?: readonly string[];
  /** Has changes that aren't yet written to the disk. */
  readonly isDirty?: boolean;
  readonly layers: readonly LayerView[];
}

/**
 * `guest`: a guest on the machine runs from it. `waiting`: I/O is blocked on the target. `refused`: a reservation denies
 * writes. `bounced`: it denies them to a machine that is using the disk. `lost`: I/O fails.
 */
export type DiskAccess = 'attached' | 'mounted' | 'guest' | 'waiting' | 'refused' | 'bounced' | 'lost';

/** One machine's view of a disk. */
export interface DiskUserView {
  readonly machine: string;
  readonly access: DiskAccess;
  /** It has the disk mounted, and a reservation refuses its writes, even if they don't get that far now. */
  readonly isLockedOut?: true;
  /** The machine's kernel has an outdated partition table. */
  readonly isStale: boolean;
  /** The machine's block devices, one tree per path. */
  readonly layers: readonly LayerView[];
}
