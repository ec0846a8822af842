import type { FileTree } from './file';
import type { Millis } from './time';

/** The kernel's NFS server, while it has threads. Its exports and client records are files under /var/lib/nfs. */
export interface NfsServer {
  /** Unique for each server start in the world. */
  id: number;
  /** From NFS 4.1 on, clients reclaim locks only from a server with the same scope as the one that granted them. */
  scope: string;
  versions: string[];
  leaseMs: Millis;
  /** During the grace period: host names of the NFSv4 clients that may still reclaim their state. */
  awaited: string[];
  /** NFSv3 clients held locks. They never signal that they have finished reclaiming. */
  awaitsLocks: boolean;
  /** Exports that clients have used since the kernel's export cache was flushed. Each keeps its file system busy. */
  cachedExports?: string[];
}

/** A file handle for a directory. It is valid on any server that exports the same `fsid`. */
export interface FileHandle {
  /** Null for a directory of the NFSv4 pseudo file system. */
  fsid: string | null;
  /** Relative to the export. */
  path: string;
}

/** Kinds of request. A server that blocks one kind also blocks those after it in this list. */
export type NfsCall = 'lookup' | 'open' | 'lock';

/** A client's state of a mounted share, apart from its files. */
export interface NfsMount {
  /** The server as given to `mount`. */
  host: string;
  address: string;
  port: number;
  version: string;
  handle: FileHandle;
  /** For an export reached through another mount: that mount's volume. */
  within?: string;
  /** How long without a reply before a hard mount logs a warning, or a soft mount fails. */
  patience: Millis;
  isSoft: boolean;
  hasLocalLocks: boolean;
  /** The server that answered last, and the directory there. */
  served?: { machine: string; id: number; scope: string; path: string };
  /** The ids that root, or with `all` every user, is mapped to. */
  squash?: { uid: number; gid: number; all: boolean };
  /** The first kind of request that is currently blocked. */
  holds?: NfsCall;
  /** The most recent request by a program. */
  call?: { waited: Millis };
  /** The "not responding" message has been logged. */
  isMissed?: true;
  /** While there are unsent changes: the files without those changes. */
  base?: FileTree;
}
