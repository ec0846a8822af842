import { ClassError } from '../../live/protocol';
import { EXAM_LIMITS, type Input, type InputReceipt, type Paper, type SittingWork } from '../../sittings/protocol';
import { countedVersion, endOf, isSuperseded, type Sitting, stateOf, type Version } from '../../sittings/sitting';
import type { Statement } from '../class-file';
import type { Tables } from '../tables';
import { withLateFinish, withResumedBranch } from './branching';

export const ADD_INPUT = 'INSERT INTO input VALUES (?, ?, ?, ?, ?)';
export const ADD_PAPER = 'INSERT OR IGNORE INTO papers VALUES (?, ?)';

/** A write blocks the server. Without a pause after it, a typing class would leave little time for connections and grading. */
const WRITE_PAUSE_MS_MAX = 25;

/** The entries of one request as JSON, and the number of the first. */
interface InputRow {
  readonly branch: string;
  readonly first: number;
  readonly at: number;
  readonly entries: string;
}

/** Input that has arrived since the last write. */
interface Batch {
  readonly sittings: Map<string, Sitting>;
  readonly statements: Statement[];
  readonly waiting: { resolve(): void; reject(error: unknown): void }[];
}

/** Sittings with their papers and input. A method that writes returns once the change is on the disk, or throws ClassError. */
export class SittingStore {
  readonly #tables: Tables;
  #cache: Map<string, Sitting> | undefined;
  #batch: Batch | undefined;
  #nextWriteAt = 0;

  constructor(
    tables: Tables,
    readonly now: () => number,
  ) {
    this.#tables = tables;
  }

  /** Read on first use, because grading opens files of earlier formats, which lack the table. */
  get #sittings(): Map<string, Sitting> {
    this.#cache ??= new Map(
      this.#tables
        .rows<{ id: string; record: string }>('SELECT id, record FROM sittings ORDER BY rowid')
        .map(({ id, record }) => [id, JSON.parse(record)]),
    );
    return this.#cache;
  }

  /** As they are on the disk, oldest first. Call `flush` before reading one to change it. */
  all(): Sitting[] {
    return [...this.#sittings.values()];
  }

  /** In the order of their numbers. */
  ofExam(lab: string, student?: string): Sitting[] {
    return this.all()
      .filter((each) => each.lab === lab && (!student || each.student === student))
      .sort((a, b) => a.number - b.number);
  }

  /** Those to grade. A sitting's `countedVersion` may change later, by a decision of the instructor. */
  ended(): Sitting[] {
    this.flush();
    const now = this.now();
    return this.all().filter((sitting) => endOf(sitting, now));
  }

  /** Throws ClassError. */
  get(id: string): Sitting {
    const sitting = this.#sittings.get(id);
    if (!sitting) throw new ClassError('missing');
    return sitting;
  }

  /** Writes the sittings and the statements in one transaction. */
  save(sittings: readonly Sitting[], statements: readonly Statement[] = []): void {
    const upsert = 'INSERT INTO sittings VALUES (?, ?) ON CONFLICT DO UPDATE SET record = excluded.record';
    this.#tables.write(...statements, ...sittings.map((each): Statement => [upsert, each.id, JSON.stringify(each)]));
    for (const sitting of sittings) this.#sittings.set(sitting.id, sitting);
  }

  /** Entries that the server has already change nothing, and neither do those after a gap. */
  async append(id: string, { branch: branchId, origin, from, entries, isFinal }: Input): Promise<InputReceipt> {
    const now = this.now();
    let sitting = this.#batch?.sittings.get(id) ?? this.get(id);
    if (origin && !sitting.branches.some((each) => each.id === branchId))
      sitting = withResumedBranch(sitting, branchId, origin, now);

    const branch = sitting.branches.find((each) => each.id === branchId);
    if (!branch) throw new ClassError('missing');

    const isRunning = !endOf(sitting, now);
    const fresh = from <= branch.length ? entries.slice(branch.length - from) : [];
    const length = branch.length + fresh.length;
    const statements: Statement[] = [];
    if (fresh.length > 0) {
      const text = JSON.stringify(fresh);
      const inputBytes = sitting.inputBytes + Buffer.byteLength(text);
      if (inputBytes > EXAM_LIMITS.inputBytes) throw new ClassError('sitting-full');

      const grown = { ...branch, length, onTime: isRunning ? length : branch.onTime, lastInputAt: now };
      sitting = { ...sitting, inputBytes, branches: sitting.branches.map((each) => (each === branch ? grown : each)) };
      statements.push([ADD_INPUT, id, branchId, branch.length, now, text]);
    }

    const superseded = isSuperseded(sitting, branchId);
    const isFinished = isFinal && from <= branch.length;
    if (isFinished && isRunning && !superseded) sitting = { ...sitting, stopped: { at: now, by: 'student' } };
    if (isFinished && !isRunning) sitting = withLateFinish(sitting, branchId);

    // A repeat of input that is still in the batch waits for the disk too.
    if (sitting !== this.get(id)) await this.#saveSoon(sitting, statements);
    return { now, sitting: stateOf(sitting, now), received: length, isSuperseded: superseded };
  }

  /** A write waits for the disk, so all the input that arrives meanwhile shares the next one. */
  #saveSoon(sitting: Sitting, statements: readonly Statement[]): Promise<void> {
    if (!this.#batch) {
      const pause = this.#nextWriteAt - performance.now();
      if (pause >= 1) setTimeout(() => this.flush(), pause);
      else setImmediate(() => this.flush());
    }
    this.#batch ??= { sittings: new Map(), statements: [], waiting: [] };

    const batch = this.#batch;
    batch.sittings.set(sitting.id, sitting);
    batch.statements.push(...statements);
    return new Promise((resolve, reject) => batch.waiting.push({ resolve, reject }));
  }

  /** Makes the sittings that have ended by `now` complete. The others' input can wait for its turn. */
  flushEnded(now: number): void {
    if ([...(this.#batch?.sittings.values() ?? [])].some((sitting) => endOf(sitting, now))) this.flush();
  }

  /** Writes the input that is waiting. A failure goes to those who sent it. */
  flush(): void {
    const batch = this.#batch;
    if (!batch) return;

    this.#batch = undefined;
    const began = performance.now();
    try {
      this.save([...batch.sittings.values()], batch.statements);
      for (const { resolve } of batch.waiting) resolve();
    } catch (error) {
      for (const { reject } of batch.waiting) reject(error);
    }

    const ended = performance.now();
    this.#nextWriteAt = ended + Math.min(2 * (ended - began), WRITE_PAUSE_MS_MAX);
  }

  /** A version's entries, including the inherited ones. */
  entries(sitting: Sitting, { branch: id, length }: Version): unknown[] {
    const branch = sitting.branches.find((each) => each.id === id);
    if (!branch) return [];

    const earlier = this.entries(sitting, { branch: branch.parent ?? '', length: Math.min(length, branch.inherited) });
    const own = this.#tables.rows<Pick<InputRow, 'entries'>>(
      'SELECT entries FROM input WHERE sitting = ? AND branch = ? AND first < ? ORDER BY first',
      sitting.id,
      id,
      length,
    );
    return earlier.concat(own.flatMap(({ entries }) => JSON.parse(entries))).slice(0, length);
  }

  inputRows(id: string): InputRow[] {
    return this.#tables.rows('SELECT branch, first, at, entries FROM input WHERE sitting = ?', id);
  }

  paperOf(sitting: Sitting): Paper {
    const [row] = this.#tables.rows<{ paper: string }>('SELECT paper FROM papers WHERE digest = ?', sitting.paper);
    if (!row) throw new Error(`the class file lacks the paper of sitting ${sitting.id}`);
    return JSON.parse(row.paper);
  }

  work(sitting: Sitting, version = countedVersion(sitting)): SittingWork {
    const now = this.now();
    const entries = this.entries(sitting, version);
    const { seed, release } = sitting;
    return { now, sitting: stateOf(sitting, now), paper: this.paperOf(sitting), seed, release, entries };
  }
}
