/** A disk that machines share: a LUN's storage object, or an image of the hypervisor. */
export interface DiskView {
  readonly id: string;
  readonly name: string;
  /** The machine on which it lies; empty while nobody serves it. */
  readonly server: string;
  /** The network over which its initiators come; null: none does. */
  readonly network: string | null;
  /** Bytes. */
  readonly size: number;
  /** What lies on it. */
  readonly layers: readonly LayerView[];
  readonly users: readonly DiskUserView[];
}

/** A disk, partition or logical volume, and what is in it. */
export interface LayerView {
  readonly name: string;
  readonly size: number;
  /** In the tools' words: `gpt`, `xfs`, `LVM2_member vg_web`; empty: nothing that they know. */
  readonly content: string;
  readonly isDamaged?: boolean;
  readonly mountedAt?: readonly string[];
  /** It has changes that aren't on the disk. */
  readonly isDirty?: boolean;
  readonly layers: readonly LayerView[];
}

/** `waiting`: its I/O waits for the target. `fenced`: it may read and not write. `lost`: its I/O fails. */
export type DiskAccess = 'attached' | 'mounted' | 'waiting' | 'fenced' | 'lost';

/** One machine's view of a disk. */
export interface DiskUserView {
  readonly machine: string;
  readonly access: DiskAccess;
  /** Its reservation key, hexadecimal. */
  readonly key: string | null;
  readonly holdsReservation: boolean;
  /** Its kernel has another partition table than the disk. */
  readonly isStale: boolean;
  /** Its devices, a tree for each path. */
  readonly layers: readonly LayerView[];
}
