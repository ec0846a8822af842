import type { FileTree } from './file';
import type { Millis } from './time';

/** The kernel's NFS server, while it has threads. What it exports and whom it has served stands in files under /var/lib/nfs. */
export interface NfsServer {
  /** No other start of a server in the world has it. */
  id: number;
  /** From version 4.1 on, clients reclaim their locks only from a server with the scope of the one that gave them. */
  scope: string;
  versions: string[];
  leaseMs: Millis;
  /** In its grace period: the clients of version 4, by host name, that may still come back for what they had. */
  awaited: string[];
  /** Clients of version 3 held locks. They never say that they are through. */
  awaitsLocks: boolean;
}

/** How a client names a directory. It holds on any server that exports something under the same `fsid`. */
export interface FileHandle {
  /** Null: one of the directories by which version 4 leads to the exports. */
  fsid: string | null;
  /** From the export on. */
  path: string;
}

/** What a program wants of a server. One that holds back any of these holds back those after it too. */
export type NfsCall = 'lookup' | 'open' | 'lock';

/** What a client knows of a mounted share, besides its files. */
export interface NfsMount {
  /** As it was typed. */
  host: string;
  address: string;
  port: number;
  version: string;
  handle: FileHandle;
  /** Of an export that is reached through another mount: that one's volume. */
  within?: string;
  /** After so long without an answer a hard mount tells the log, and a soft one gives up. */
  patience: Millis;
  isSoft: boolean;
  hasLocalLocks: boolean;
  /** The server that answered last, and the directory there. */
  served?: { machine: string; id: number; scope: string; path: string };
  /** Whom the server takes root for, or everybody. */
  squash?: { uid: number; gid: number; all: boolean };
  /** From which call on programs have to wait. */
  holds?: NfsCall;
  /** The latest call of a program. */
  call?: { waited: Millis };
  /** The log has been told that the server is silent. */
  isMissed?: true;
  /** While changes wait to be sent: the files without them. */
  base?: FileTree;
}
