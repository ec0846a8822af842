import { memberKey } from '../gradebook/entries';
import {
  ClassError,
  LIMITS,
  MEMBER_PREFIX,
  type Member,
  type ReceivedEntry,
  type ReceivedResult,
} from '../live/protocol';
import { type AtomicDatabase, type Statement, StorageError } from './atomic-database';
import { digestOf, randomCode } from './codes';

type FileKind = 'work' | 'cluster';

const RESULTS_PER_PAGE = 10;
const SAVE_ENTRY = 'REPLACE INTO entries (key, value) VALUES (?, ?)';
/** After a failed write, a small one may still succeed. So the warning stays for a while. */
const FAILING_MS = 15_000;

/** What a class keeps in its file. A method that writes returns once the change is on the disk, or throws ClassError. */
export class ClassStore {
  /** The instructor's credential. */
  readonly secret: string;
  /** The credential in the students' link, which allows nothing but joining. */
  readonly invitation: string;
  readonly #database: AtomicDatabase;
  readonly #warn: (message: string) => void;
  /** Every report asks the same few questions, so their answers are kept until the next write that concerns them. */
  readonly #members = new Map<string, Member>();
  readonly #versions = new Map<string, number>();
  #failedAt = 0;

  constructor(database: AtomicDatabase, warn: (message: string) => void = () => {}) {
    this.#database = database;
    this.#warn = warn;
    const [row] = database.all('SELECT secret, invitation FROM class');
    if (!row) throw new Error('the class file has no credentials');
    this.secret = String(row.secret);
    this.invitation = String(row.invitation);
  }

  get isFailing(): boolean {
    return Date.now() < this.#failedAt + FAILING_MS;
  }

  /** Every call makes a new student: a name proves nothing. */
  join(name: string): Member {
    if (this.#number('SELECT count(*) FROM students') >= LIMITS.students) throw new ClassError('class-full');
    const [id, code] = [MEMBER_PREFIX + randomCode(12), randomCode(16)];
    this.#write(
      ['INSERT INTO students VALUES (?, ?, ?, ?)', id, name, code, digestOf(code)],
      [SAVE_ENTRY, memberKey(id), name],
    );
    return { id, name, code };
  }

  /** The student's results stay. */
  remove(id: string): void {
    this.#members.clear();
    this.#write(
      ['DELETE FROM students WHERE id = ?', id],
      ['DELETE FROM files WHERE student = ?', id],
      [SAVE_ENTRY, memberKey(id), ''],
    );
  }

  memberWith(code: string): Member | undefined {
    const member =
      this.#members.get(code) ??
      this.#rows<Member>('SELECT id, name, code FROM students WHERE digest = ?', digestOf(code))[0];
    if (member) this.#members.set(code, member);
    return member;
  }

  members(): (Member & { readonly hasCluster: boolean })[] {
    return this.#rows<Member & { hasCluster: number }>(
      `SELECT id, name, code, EXISTS (SELECT 1 FROM files WHERE student = id AND kind = 'cluster') AS hasCluster FROM students`,
    ).map((row) => ({ ...row, hasCluster: row.hasCluster === 1 }));
  }

  /** A page that missed the confirmation sends its result again, which adds nothing. */
  addResult(student: string, lab: string, text: string, rank: number | null): void {
    const [digest, size] = [digestOf(text), Buffer.byteLength(text)];
    const own = 'FROM results WHERE student = ?';
    if (this.#number(`SELECT count(*) ${own} AND (digest = ? OR (lab = ? AND rank >= ?))`, student, digest, lab, rank))
      return;
    if (
      this.#number(`SELECT count(*) ${own}`, student) >= LIMITS.resultsPerStudent ||
      this.#number(`SELECT sum(size) ${own}`, student) + size > LIMITS.resultBytesPerStudent
    )
      throw new ClassError('quota');
    this.#write(['INSERT INTO results VALUES (NULL, ?, ?, ?, ?, ?, ?)', student, lab, rank, digest, size, text]);
  }

  resultsAfter(number: number, count = RESULTS_PER_PAGE): ReceivedResult[] {
    return this.#rows<{ number: number; text: string; rank: number | null }>(
      'SELECT number, text, rank FROM results WHERE number > ? ORDER BY number LIMIT ?',
      number,
      count,
    ).map(({ rank, ...result }) => ({ ...result, isAutomatic: rank !== null }));
  }

  latest(): { results: number; entries: number } {
    return {
      results: this.#number('SELECT max(number) FROM results'),
      entries: this.#number('SELECT max(version) FROM entries'),
    };
  }

  file(student: string, kind: FileKind): Uint8Array<ArrayBuffer> {
    const [row] = this.#rows<{ content: Uint8Array<ArrayBuffer> }>(
      'SELECT content FROM files WHERE student = ? AND kind = ?',
      student,
      kind,
    );
    if (!row) throw new ClassError('missing');
    return row.content;
  }

  fileVersion(student: string, kind: FileKind): number {
    return this.#version(
      `${kind} ${student}`,
      'SELECT version FROM files WHERE student = ? AND kind = ?',
      student,
      kind,
    );
  }

  /** Returns the new version. */
  saveFile(student: string, kind: FileKind, content: Uint8Array): number {
    if (content.length === 0) throw new ClassError('invalid');
    const version = this.fileVersion(student, kind) + 1;
    this.#write(['REPLACE INTO files VALUES (?, ?, ?, ?)', student, kind, version, content]);
    this.#versions.set(`${kind} ${student}`, version);
    return version;
  }

  entry(key: string): string {
    return this.#rows<ReceivedEntry>('SELECT value FROM entries WHERE key = ?', key)[0]?.value ?? '';
  }

  entryVersion(key: string): number {
    return this.#version(`entry ${key}`, 'SELECT version FROM entries WHERE key = ?', key);
  }

  entriesAfter(version: number): ReceivedEntry[] {
    return this.#rows('SELECT key, value, version FROM entries WHERE version > ? ORDER BY version', version);
  }

  saveEntry(key: string, value: string): void {
    this.#write([SAVE_ENTRY, key, value]);
    this.#versions.delete(`entry ${key}`);
  }

  #version(name: string, ...statement: Statement): number {
    const version = this.#versions.get(name) ?? this.#number(...statement);
    this.#versions.set(name, version);
    return version;
  }

  #rows<Row>(...[sql, ...values]: Statement): Row[] {
    return this.#database.all(sql, values) as Row[];
  }

  #number(...statement: Statement): number {
    return Number(Object.values(this.#rows<object>(...statement)[0] ?? {})[0] ?? 0);
  }

  #write(...statements: readonly Statement[]): void {
    try {
      this.#database.write(statements);
    } catch (error) {
      if (!(error instanceof StorageError)) throw error;
      if (!this.isFailing) this.#warn(error.message);
      this.#failedAt = Date.now();
      throw new ClassError('storage');
    }
  }
}
