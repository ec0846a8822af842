import { invitedKey, memberKey } from '../gradebook/entries';
import { RECEIVED } from '../grades/keys';
import type { Renewal } from '../live/joining';
import {
  ClassError,
  LIMITS,
  MEMBER_PREFIX,
  type Member,
  PERSONAL_CODE_LENGTH,
  type ReceivedEntry,
  type ReceivedResult,
} from '../live/protocol';
import type { RecordIndex } from '../record/parts';
import type { Statement } from './class-file';
import { digestOf, newInvitation, newSecret, randomCode } from './codes';
import { ExamLog } from './exams/exam-log';
import { HeldResultStore } from './exams/held-results';
import { SittingStore } from './exams/sitting-store';
import { PartStore } from './part-store';
import { type ClassDatabase, Tables } from './tables';

const RESULTS_PER_PAGE = 10;
const SAVE_ENTRY = 'REPLACE INTO entries (key, value) VALUES (?, ?)';
const ADD_RESULT = 'INSERT OR IGNORE INTO results VALUES (NULL, ?, ?, ?, ?, ?, ?)';
const ADMIT = 'REPLACE INTO admissions VALUES (?, ?)';

/** What a class keeps in its file. A method that writes returns once the change is on the disk, or throws ClassError. */
export class ClassStore {
  /** The instructor's credential. */
  secret: string;
  /** The credential in the students' link, which allows nothing but joining. */
  invitation: string;
  readonly startId = randomCode(12);
  readonly parts: PartStore;
  readonly sittings: SittingStore;
  readonly examLog: ExamLog;
  readonly heldResults: HeldResultStore;
  readonly #tables: Tables;
  /** Every report asks the same few questions, so their answers are kept until the next write that concerns them. */
  readonly #members = new Map<string, Member>();
  readonly #versions = new Map<string, number>();
  readonly #values = new Map<string, string>();

  constructor(database: ClassDatabase, warn: (message: string) => void = () => {}, now = () => Date.now()) {
    this.#tables = new Tables(database, warn);
    this.parts = new PartStore(this.#tables);
    this.sittings = new SittingStore(this.#tables, now);
    this.examLog = new ExamLog(this.#tables, (key) => this.entry(key));
    this.heldResults = new HeldResultStore(this.#tables);
    const [row] = database.all('SELECT secret, invitation FROM class');
    if (!row) throw new Error('the class file has no credentials');
    this.secret = String(row.secret);
    this.invitation = String(row.invitation);
  }

  get isFailing(): boolean {
    return this.#tables.isFailing;
  }

  renewLinks({ includesInstructor }: Renewal): void {
    const secret = includesInstructor ? newSecret() : this.secret;
    const invitation = newInvitation();
    this.#tables.write(['UPDATE class SET secret = ?, invitation = ?', secret, invitation]);

    this.secret = secret;
    this.invitation = invitation;
  }

  /** Makes the invitation of a line of the roster a member's only credential. Whoever has joined under their name is signed out. */
  acceptInvitation(id: string, line: string, code: string): void {
    this.#members.clear();
    this.#values.clear();
    this.#tables.write(
      ['UPDATE students SET code = ?, digest = ? WHERE id = ?', code, digestOf(code), id],
      ['DELETE FROM admissions WHERE student = ?', id],
      [SAVE_ENTRY, invitedKey(id), line],
    );
  }

  /** Gives a member a code that nobody has. */
  signOut(id: string): void {
    const code = randomCode(PERSONAL_CODE_LENGTH);
    this.#members.clear();
    this.#tables.write(
      ['UPDATE students SET code = ?, digest = ? WHERE id = ?', code, digestOf(code), id],
      ['DELETE FROM admissions WHERE student = ?', id],
    );
  }

  /** Makes a new student, and remembers the request that they were made for. */
  join(name: string, request?: string): Member {
    if (this.#tables.number('SELECT count(*) FROM students') >= LIMITS.students) throw new ClassError('class-full');
    return this.#enrol(MEMBER_PREFIX + randomCode(12), name, request);
  }

  /** Takes over a member of a backup, whose id leads to their sittings and grades. A backup has no codes, so they get a new one. */
  restoreMember(id: string, name: string): void {
    if (!this.members().some((member) => member.id === id)) this.#enrol(id, name);
  }

  #enrol(id: string, name: string, request?: string): Member {
    const code = randomCode(PERSONAL_CODE_LENGTH);
    const admission: Statement[] = request ? [[ADMIT, request, id]] : [];
    this.#tables.write(
      ['INSERT INTO students VALUES (?, ?, ?, ?)', id, name, code, digestOf(code)],
      [SAVE_ENTRY, memberKey(id), name],
      ...admission,
    );
    this.#values.clear();
    return { id, name, code };
  }

  admit(request: string, student: string): void {
    this.#tables.write([ADMIT, request, student]);
  }

  admitted(request: string): Member | undefined {
    return this.#tables.rows<Member>(
      'SELECT id, name, code FROM students JOIN admissions ON student = id WHERE request = ?',
      request,
    )[0];
  }

  /** The student's results and sittings stay. */
  remove(id: string): void {
    this.#members.clear();
    this.#values.clear();
    this.#tables.write(
      ['DELETE FROM students WHERE id = ?', id],
      ['DELETE FROM parts WHERE student = ?', id],
      ['DELETE FROM admissions WHERE student = ?', id],
      [SAVE_ENTRY, memberKey(id), ''],
    );
  }

  memberWith(code: string): Member | undefined {
    const member =
      this.#members.get(code) ??
      this.#tables.rows<Member>('SELECT id, name, code FROM students WHERE digest = ?', digestOf(code))[0];
    if (member) this.#members.set(code, member);
    return member;
  }

  members(): Member[] {
    return [...this.#tables.cachedRows<Member>('id, name, code', 'students')];
  }

  /** A page that missed the confirmation sends its result again, which adds nothing. */
  addResult(student: string, lab: string, text: string, rank: number | null): void {
    const [digest, size] = [digestOf(text), Buffer.byteLength(text)];
    const own = 'FROM results WHERE student = ?';
    if (this.#tables.number(`SELECT count(*) ${own} AND digest = ?`, student, digest)) return;
    if (
      this.#tables.number(`SELECT count(*) ${own}`, student) >= LIMITS.resultsPerStudent ||
      this.#tables.number(`SELECT sum(size) ${own}`, student) + size > LIMITS.resultBytesPerStudent
    )
      throw new ClassError('quota');
    this.#tables.write(
      [ADD_RESULT, student, lab, rank, digest, size, text],
      [SAVE_ENTRY, RECEIVED + digest.toString('hex'), String(this.sittings.now())],
    );
  }

  /** The server made it, so no quota applies. It has no rank, and so never goes back to the student. */
  addSittingResult(student: string, lab: string, text: string, summary: readonly [string, string]): void {
    this.#tables.write(
      [ADD_RESULT, student, lab, null, digestOf(text), Buffer.byteLength(text), text],
      [SAVE_ENTRY, ...summary],
    );
  }

  resultsAfter(number: number, count = RESULTS_PER_PAGE): ReceivedResult[] {
    if (number >= this.latest().results) return [];

    return this.#tables
      .rows<{ number: number; text: string; rank: number | null }>(
        'SELECT number, text, rank FROM results WHERE number > ? ORDER BY number LIMIT ?',
        number,
        count,
      )
      .map(({ rank, ...result }) => ({ ...result, isAutomatic: rank !== null }));
  }

  latest(): { results: number; entries: number } {
    const highest = (column: string, table: string) =>
      this.#tables.cachedRows<{ value: number | null }>(`max(${column}) AS value`, table)[0]?.value ?? 0;
    return { results: highest('number', 'results'), entries: highest('version', 'entries') };
  }

  /** Each attempt's automatic result of the highest rank; of equal ones, that with the most work. */
  bestResults(student: string): RecordIndex['results'] {
    return this.#tables.rows(
      `SELECT text, rank FROM results WHERE number IN (
        SELECT first_value(number) OVER (PARTITION BY lab ORDER BY rank DESC, size DESC, number DESC)
        FROM results WHERE student = ? AND rank >= 0)`,
      student,
    );
  }

  entry(key: string): string {
    const value =
      this.#values.get(key) ??
      this.#tables.rows<ReceivedEntry>('SELECT value FROM entries WHERE key = ?', key)[0]?.value ??
      '';
    this.#values.set(key, value);
    return value;
  }

  entryVersion(key: string): number {
    const version = this.#versions.get(key) ?? this.#tables.number('SELECT version FROM entries WHERE key = ?', key);
    this.#versions.set(key, version);
    return version;
  }

  entriesAfter(version: number, count = Number.MAX_SAFE_INTEGER): ReceivedEntry[] {
    if (version >= this.latest().entries) return [];

    return this.#tables.rows(
      'SELECT key, value, version FROM entries WHERE version > ? ORDER BY version LIMIT ?',
      version,
      count,
    );
  }

  saveEntry(key: string, value: string): void {
    this.saveEntries([[key, value]]);
  }

  saveEntries(entries: readonly (readonly [key: string, value: string])[]): void {
    this.#tables.write(...entries.map((entry): Statement => [SAVE_ENTRY, ...entry]));
    for (const [key] of entries) {
      this.#versions.delete(key);
      this.#values.delete(key);
    }
  }
}
