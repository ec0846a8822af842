import type { Extent } from './medium';

/** Fields common to all inodes. Times are Unix milliseconds. */
interface InodeBase {
  /** Permission bits including setuid, setgid and sticky, e.g. 0o644. */
  mode: number;
  uid: number;
  gid: number;
  mtime: number;
  /** Its SELinux type. Absent: the one that follows from its place (machine/selinux/inode-labels.ts). */
  label?: string;
}

export interface Directory extends InodeBase {
  kind: 'directory';
  entries: Record<string, Inode>;
}

export interface RegularFile extends InodeBase {
  kind: 'file';
  content: string;
  /** Size in bytes, if it differs from the content's (sparse images, program binaries). */
  size?: number;
  /** Bytes preallocated with fallocate. */
  reserved?: number;
  /**
   * For a hard-linked file: its key in the tree's `links`, which holds the real inode. The other fields here are
   * ignored.
   */
  link?: string;
  /** The link count, if it isn't 1. */
  names?: number;
  /** The simulated program that executing this file runs. Absent for scripts and data. */
  program?: string;
  /** For a disk image: its contents by offset. Every block device is a view of such a list. */
  extents?: readonly Extent[];
  /** A control file under /sys or /proc. A write raises the event `kernel.told` instead of being stored. */
  control?: true;
  /** The number of the inode that this name refers to, if that inode is free. Every lookup then fails. */
  freed?: number;
}

export interface Symlink extends InodeBase {
  kind: 'symlink';
  target: string;
}

/** A device node, FIFO or socket. */
export interface SpecialFile extends InodeBase {
  kind: 'block' | 'character' | 'fifo' | 'socket';
  major: number;
  minor: number;
}

export type Inode = Directory | RegularFile | Symlink | SpecialFile;

/** The files of one file system. */
export interface FileTree {
  root: Directory;
  /** Hard-linked files, by number. */
  links?: Record<string, RegularFile>;
}
