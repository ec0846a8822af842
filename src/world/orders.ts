import type { HistoryEntry } from './history';
import type { Millis } from './time';

/** What clients were told about their orders. What a copy holds is not stored here, but read from the copy. */
export interface OrderLedger<Place extends AnyPlace = OrderPlace> {
  readonly place: Place;
  readonly copies: readonly DataCopy[];
  /** Oldest first. */
  readonly orders: readonly Order[];
  /** How many confirmed orders the customers have deleted. */
  readonly archived: number;
}

/** The customers of one service, with their ledger. */
export interface Customers extends OrderLedger {
  readonly isRunning: boolean;
  readonly service: string;
  readonly nextNumber: number;
  readonly startedAt: Millis;
  readonly lastRoundAt: Millis;
  /** The latest ones. */
  readonly attempts: readonly OrderAttempt[];
  readonly refused: number;
  /** How many lost orders are no longer listed. */
  readonly lostEarlier: number;
  /** Up to the last round. */
  readonly waitedMs: Millis;
  readonly isWaiting: boolean;
}

/** Orders are numbered files in a directory, or rows of the table `orders` in a server's data directory. */
export type OrderPlace =
  | { readonly kind: 'files'; readonly directory: string }
  | { readonly kind: 'postgres' | 'mysql'; readonly directory: string; readonly database: string };

/** The orders of a shop that is used over HTTP are found by their names, in whatever file it keeps them. */
export interface NamesPlace {
  readonly kind: 'names';
  readonly file: string;
  /** The URL of the page that lists them. */
  readonly list: string;
}

export type AnyPlace = OrderPlace | NamesPlace;

export interface DataCopy {
  readonly id: string;
  readonly kind: 'mirror' | 'shared' | 'local';
  readonly machine: string;
  /** Absent on a machine's root file system. */
  readonly disk?: CopyDisk;
  /** Where its file system begins on that disk. */
  readonly offset?: number;
  /** The place's directory or file, from the top of that file system. */
  readonly path: string;
  /** A mirror's key among the machine's DRBD resources. */
  readonly resource?: string;
}

export type CopyDisk =
  | { readonly kind: 'image'; readonly machine: string; readonly path: string }
  | { readonly kind: 'lun'; readonly serial: string };

export interface Order {
  readonly id: string;
  readonly number: number | null;
  /** Absent from the customers' own orders, until a user edits one. */
  readonly item?: string;
  readonly outcome: 'confirmed' | 'waiting' | 'unconfirmed';
  readonly server?: string;
  readonly time?: Millis;
  /** While it waits: the mount or the server process that owes the answer. */
  readonly connection?: string;
  /** The customers are deleting it, so its disappearance is no loss. */
  readonly isArchived?: boolean;
  readonly lastSeen?: Sighting;
  /** A deletion or a resync that has yet to reach the disk. By then, its cause could no longer be told. */
  readonly pendingLoss?: OrderLoss;
  readonly loss?: OrderLoss;
}

export interface Sighting {
  readonly machine: string;
  readonly isWritten: boolean;
  /** On a torn disk, the machines that had the order in memory. Only they can have deleted it since. */
  readonly staleCaches?: readonly string[];
}

/** How an order left its last copy. */
export interface OrderLoss {
  readonly time: Millis;
  /** `discarded`: the copy was replaced by its peer's. `overwritten`: by a second writer on the same disk. */
  readonly how: 'discarded' | 'overwritten' | 'removed';
  /** The machine whose copy or cache last had it, or the one that overwrote it. */
  readonly machine: string;
  /** A typed command or a fault. Absent if unknown. */
  readonly cause?: HistoryEntry;
}

export interface OrderAttempt {
  /** Counts up, so a new value is a new attempt. */
  readonly id: number;
  readonly time: Millis;
  /** Null if no node offered the service. */
  readonly server: string | null;
  readonly outcome: 'confirmed' | 'waiting' | 'refused';
  /** The order's id. A refused attempt gets no number. */
  readonly order?: string;
  readonly error?: string;
}
