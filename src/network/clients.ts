/** How a server is used by its clients. Each family of servers supplies a client; the judge knows no protocol. */
import type { Translated } from '../text/translated';
import type { Machine } from '../world/machine';
import type { ListeningSocket } from '../world/network';
import type { World } from '../world/world';

/**
 * How to use one kind of server as its users do. A family supplies one when an open port doesn't prove that the service
 * works, so that the judge needs no knowledge of protocols.
 */
export interface ServiceClient {
  speaksTo(socket: ListeningSocket): boolean;
  /** One request that leaves no trace, for any instant. Without it, the judge only connects. */
  readonly probe?: Probe;
  /** Starts to use a server, in a copy of the world that is about to suffer a fault. */
  open?(copy: WorldCopy, target: Target, table?: ClientTable): (ClientSession | Untried)[];
}

/** Where a database's client keeps its keys. */
export interface ClientTable {
  /** Also the name of the client's account, and its password. */
  readonly database: string;
  readonly name: string;
  readonly keyType: string;
}

export interface Target {
  readonly server: Machine;
  readonly socket: ListeningSocket;
  /** Absent if the server can't be reached from outside the cluster. */
  readonly address?: string;
  /** The machines outside the cluster on which the client may run. */
  readonly clients: readonly string[];
  /** The cluster's mount points. */
  readonly directories: readonly string[];
  /** Directories of services that have an address of their own, and are on this machine only by chance. */
  readonly foreign: readonly string[];
  /** The iSCSI targets of those services. */
  readonly foreignTargets: readonly string[];
}

export interface Probe {
  /** Paths outside the cluster's mounts that decide an answer. */
  readonly paths: readonly string[];
  /** Everything that a client might ask the server for. */
  pages?(listener: Pick<Target, 'server' | 'socket'>): readonly string[];
  /** `source` is the client's address. */
  request(world: World, target: Required<Target>, source: string, expected?: Content): Content | NoReply;
  check(content: Content, expected: Content | undefined, address: string, port: number): WrongAnswer | null;
}

/** `silent`: the server keeps its client waiting. `closed`: it ends the connection. */
export type NoReply = 'silent' | 'closed';

/** What a server gave its client: a web page, or the list of an NFS server's exports. */
export interface Content {
  readonly path: string;
  /** As in HTTP. */
  readonly status: number;
  readonly text: string;
  /** There is such a page, but SELinux keeps the server from it. */
  readonly isDenied?: true;
  /** The path of a page that is there, but that the server refuses too. */
  readonly forbidden?: string;
}

export type WrongAnswer =
  | { readonly kind: 'http-error'; readonly url: string; readonly status: number }
  /** The page differs from the one that was served before the service moved, or before a mount changed. */
  | { readonly kind: 'other-content'; readonly url: string }
  /** The NFS server offers its clients nothing, or less than before. */
  | { readonly kind: 'no-export'; readonly address: string };

export interface WorldCopy {
  readonly world: World;
  transact<R>(change: (draft: World) => R): R;
}

/** `unknown`: no answer came, so the write may or may not have happened. */
export type WriteResult =
  | { readonly outcome: 'confirmed' }
  /** `isConfirmed` is there while the client still waits for the answer. */
  | { readonly outcome: 'unknown'; readonly isConfirmed?: () => boolean }
  | { readonly outcome: 'refused'; readonly error: string };

/** A client that lasts across a fault. `server` is a machine that runs the service at that moment. */
export interface ClientSession {
  /** Where the server keeps what is written. */
  readonly directory: string;
  write(key: string, server: string): WriteResult;
  /** The keys that are there. Null if they can't be read now. */
  read(server: string): readonly string[] | null;
  /** Deletes keys, and frees their space. A later read tells whether it worked. */
  remove?(keys: readonly string[], server: string): void;
  /** The error that a program would get at this instant from what the session holds open. */
  error?(): string | undefined;
  /** What this session can't try. */
  readonly untried?: Translated;
}

export interface Untried {
  readonly untried: Translated;
}

const clients = new Set<ServiceClient>();

/** The registry is not part of the world: a family of programs fills it when it is loaded. */
export function registerClients(added: readonly ServiceClient[]): void {
  for (const client of added) clients.add(client);
}

export const clientFor = (socket: ListeningSocket): ServiceClient | undefined =>
  [...clients].find((client) => client.speaksTo(socket));

export const probedPaths = (): string[] => [...clients].flatMap(({ probe }) => probe?.paths ?? []);
