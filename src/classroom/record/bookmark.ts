import { randomId } from '../live/joining';

interface Fields {
  readonly device: string;
  /** The number of this browser's latest part. */
  readonly sequence: number;
  /** The version up to which other browsers' parts have been merged, or declined by the student. */
  readonly merged: number;
  /** Labs with work that the server may lack. */
  readonly unconfirmed: readonly string[];
  /** Whether the work that this browser had before has been looked for. */
  readonly isScanned: boolean;
  /** The number of the latest part that went into the outbox. */
  readonly queued?: number;
  /** Every lab whose changes this browser has noted. The workspace lists only those that it has graded. */
  readonly labs?: readonly string[];
  /** The latest start of the server that this browser has seen. */
  readonly startId?: string;
}

export interface TextStorage {
  read(key: string): string | null;
  write(key: string, text: string): void;
}

/** How far one browser has come with one student's record. Its tabs share the bookmark, so it is read afresh each time. */
export class Bookmark {
  readonly #storage: TextStorage;
  readonly #key: string;
  /** Stands in while the browser refuses storage. */
  #last: Fields = { device: randomId(), sequence: 0, merged: 0, unconfirmed: [], isScanned: false };

  constructor(storage: TextStorage, student: string) {
    this.#storage = storage;
    this.#key = `quorate.record.${student}`;
  }

  read(): Fields {
    return JSON.parse(this.#storage.read(this.#key) ?? 'null') ?? this.#last;
  }

  update(change: Partial<Fields>): void {
    this.#last = { ...this.read(), ...change };
    this.#storage.write(this.#key, JSON.stringify(this.#last));
  }

  /** The clock keeps the numbers rising even if a crash has lost the bookmark's last write. */
  nextSequence(): number {
    const sequence = Math.max(this.read().sequence + 1, this.#last.sequence + 1, Date.now());
    this.update({ sequence });
    return sequence;
  }
}
