import type { FileTree, Inode } from './file';
import type { Signed } from './medium';
import type { NfsMount } from './nfs';
import type { Millis } from './time';

declare module './medium' {
  interface Contents {
    filesystem: Filesystem;
  }
}

/** The on-disk state of a file system. */
export interface Filesystem extends Signed {
  /** Bytes of its device that it spans. */
  readonly size: number;
  readonly space: Space;
  /** Type-specific fields: geometry, journals, the lock table. */
  readonly superblock: Readonly<Record<string, string | number>>;
  /** Mount options that the kernel adds by itself, e.g. `stripe=2048`. */
  readonly options?: readonly string[];
  readonly tree: FileTree;
  /** Incremented on each write-back. A machine holding an older generation overwrites changes it has never read. */
  readonly generation: number;
  /** Ids of the volumes that have it mounted read-write or never unmounted it. If there are any, its log is dirty. */
  readonly writers: readonly number[];
  /**
   * Set if it needs repair before it can be mounted. `orphans`: inodes that no directory refers to. Only work from
   * before 1.3.0 has any.
   */
  readonly damage?: { readonly orphans: readonly Inode[] };
  /** Present from a write while another machine had it mounted too, until one machine has it to itself again. */
  readonly contention?: Contention;
  /** The bitmap that two writers have left wrong. It mounts all the same. */
  readonly wrongBitmap?: 'inode' | 'block';
}

/** What several kernels that take no cluster locks have written to one file system. */
export interface Contention {
  /** The files before the first of those writes. */
  readonly base: FileTree;
  /** The data that was written since, by block. A block is known by a pool and number, or by its file's path in `base`. */
  readonly blocks: Readonly<Record<string, WrittenBlock>>;
  /** By the id of their volume. */
  readonly rivals: Readonly<Record<string, Rival>>;
  /** Present once one has written over another: the first line of each file that the disk has lost. */
  readonly overwritten?: readonly string[];
}

export interface WrittenBlock {
  readonly content: string;
  readonly writer: number;
  /** It holds inodes or a directory. */
  readonly isMetadata?: true;
}

/** How many free blocks a writer has taken, and how many of them for inodes and directories. */
export interface Taken {
  blocks: number;
  metadata: number;
}

export interface Rival {
  /** Of its last write. */
  readonly time: Millis;
  /** By allocation group. */
  readonly taken?: readonly Taken[];
  /** On ext4: the paths in `base` of the files that it has deleted. */
  readonly deleted?: readonly string[];
  /** On ext4: the generation at which it was mounted. */
  readonly mountedAt?: number;
  /** By path, where it has written each file, and which version. */
  readonly files: Record<string, { readonly block: string; readonly mtime: number }>;
}

/** The statfs figures of the empty file system, in bytes. */
export interface Space {
  readonly size: number;
  readonly used: number;
  /** Neither used nor shown as available. */
  readonly reserved: number;
  readonly inodes: number;
}

/** One kernel's in-memory copy of a mounted file system. Programs use this, and changes are written back later. */
export interface Volume extends FileTree {
  /** Unique among all mounts in the world. */
  id: number;
  type: string;
  /** Absent where there is no disk below it (tmpfs). `mountedAt`, on ext4, is the generation that it first read. */
  disk?: { uuid: string; generation: number; space: Space; mountedAt?: number };
  /** For an NFS mount, whose files mirror the server's. `space` is that of the server's file system apart from them. */
  nfs?: NfsMount & { space?: Space };
  /** The SELinux type of all its files, from the mount option `context=`. */
  context?: string;
  /** Has changes not yet written to the disk or server. */
  dirty?: true;
  /** The paths that have lost their inode since the last journal commit. `replaced`: another file was renamed to it. */
  unlinked?: Record<string, 'removed' | 'replaced'>;
  /** Changes go to the disk at once: mounted with `sync`, or holding a disk image that is written to. */
  synchronous?: true;
  /** A cluster file system, kept coherent across machines by locks. */
  coherent?: true;
  /**
   * For a cluster file system that could not read other nodes' writes: the files as it last saw them on the disk, and
   * the generation up to which every writer since has held the locks.
   */
  missed?: { base: FileTree; generation: number };
  /** For a cluster file system: locks on its files hold on this machine only. */
  localLocks?: true;
  /** The DLM grants it no locks, so only the files whose locks it holds can be used. */
  waiting?: true;
  /** The error that every access (or with EROFS, every write) fails with. */
  failure?: 'EIO' | 'ESTALE' | 'EROFS';
}

/** A recent change of a file, which may not have reached the disk yet. */
export interface UnsyncedChange {
  time: Millis;
  /** The volume's id. Absent for the system disk. */
  volume?: number;
  /** Its path in that file system. */
  path: string;
  /** `replaced`: another file was renamed to it. */
  how: 'changed' | 'removed' | 'replaced';
  /** What the path was before, if anything. Not kept for a volume whose disk still has that. */
  before?: Inode;
  /** For a change that a user has made: the path with its mount point. */
  shownAs?: string;
}

/** A mount: the tree that is seen in place of a directory. */
export interface Graft {
  target: string;
  /** Key in the machine's `volumes`; null for the root file system. */
  volume: string | null;
  /** The directory of that volume: `/`, unless it is a bind mount. */
  path: string;
  readOnly?: true;
}
