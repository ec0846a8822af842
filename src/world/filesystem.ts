import type { FileTree, Inode } from './file';
import type { Signed } from './medium';
import type { NfsMount } from './nfs';

declare module './medium' {
  interface Contents {
    filesystem: Filesystem;
  }
}

/** A file system as it lies on a disk. */
export interface Filesystem extends Signed {
  /** Bytes of its device that it spans. */
  readonly size: number;
  readonly space: Space;
  /** What only its own tools and driver read: geometry, journals, the lock table. */
  readonly superblock: Readonly<Record<string, string | number>>;
  /** Options that the kernel shows for it without being asked, e.g. `stripe=2048`. */
  readonly options?: readonly string[];
  readonly tree: FileTree;
  /** Counts the writings of the tree: a machine that remembers a lower one writes over what it has never read. */
  readonly generation: number;
  /** The volumes, by id, that have it mounted for writing or went without unmounting it. Any: its log is dirty. */
  readonly writers: readonly number[];
  /** It can't be mounted until it is repaired. `orphans`: what no directory leads to any more. */
  readonly damage?: { readonly orphans: readonly Inode[] };
}

/** What statfs says of a file system without files. Bytes. */
export interface Space {
  readonly size: number;
  readonly used: number;
  /** Neither used nor shown as available. */
  readonly reserved: number;
  readonly inodes: number;
}

/** A mounted file system as one kernel has it in memory. Programs read and write this; the disk follows. */
export interface Volume extends FileTree {
  /** No other mounting in the world has it. */
  id: number;
  type: string;
  /** Absent where there is no disk below it (tmpfs). */
  disk?: { uuid: string; generation: number; space: Space };
  /** Of a share: its files mirror a server's, whose file system has this space besides them. */
  nfs?: NfsMount & { space?: Space };
  /** It has changes that aren't on the disk, or on the server. */
  dirty?: true;
  /** Changes go to the disk at once: mounted with `sync`, or holding a disk image that is written to. */
  synchronous?: true;
  /** Cluster locks keep it the same on all machines. */
  coherent?: true;
  /** It waits for cluster locks, and so does whoever opens a file of it. */
  waiting?: true;
  /** The kernel has given up on it: every access fails, or every write. */
  failure?: 'EIO' | 'ESTALE' | 'EROFS';
}

/** What is seen instead of a directory. */
export interface Graft {
  target: string;
  /** Key among the machine's volumes; null: the tree that the machine boots from. */
  volume: string | null;
  /** The directory of that volume: `/`, unless it is a bind mount. */
  path: string;
  readOnly?: true;
}
