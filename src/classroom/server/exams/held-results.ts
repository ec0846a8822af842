import { HELD, HELD_FOR, RECEIVED } from '../../grades/keys';
import { ClassError, LIMITS } from '../../live/protocol';
import type { HeldResults } from '../../sittings/overview';
import type { Statement } from '../class-file';
import { digestOf } from '../codes';
import type { Tables } from '../tables';

interface HeldResult {
  readonly student: string;
  readonly lab: string;
  readonly text: string;
  readonly at: number;
}

/** Results for an exam that came without a sitting. The server didn't time them, so they wait for the instructor. */
export class HeldResultStore {
  readonly #tables: Tables;

  constructor(tables: Tables) {
    this.#tables = tables;
  }

  /** Throws ClassError. */
  hold({ student, lab, text, at }: HeldResult): void {
    const tables = this.#tables;
    const digest = digestOf(text);
    const isIn = (table: string) =>
      tables.number(`SELECT 1 FROM ${table} WHERE student = ? AND digest = ?`, student, digest);
    if (isIn('results') || isIn('held_results')) return;

    const size = Buffer.byteLength(text);
    const own = 'FROM held_results WHERE student = ?';
    if (
      tables.number(`SELECT count(*) ${own}`, student) >= LIMITS.resultsPerStudent ||
      tables.number(`SELECT sum(size) ${own}`, student) + size > LIMITS.resultBytesPerStudent
    )
      throw new ClassError('quota');

    const saveEntry = 'REPLACE INTO entries (key, value) VALUES (?, ?)';
    tables.write(
      ['INSERT INTO held_results VALUES (?, ?, ?, ?, ?, ?)', student, lab, at, digest, size, text],
      [saveEntry, HELD + digest.toString('hex'), JSON.stringify(student)],
      [saveEntry, HELD_FOR + digest.toString('hex'), JSON.stringify(lab)],
    );
  }

  all(): HeldResult[] {
    return this.#tables.rows('SELECT student, lab, text, at FROM held_results');
  }

  list(lab: string): HeldResults[] {
    return this.#tables.rows(
      'SELECT student, count(*) AS count, max(at) AS lastAt FROM held_results WHERE lab = ? GROUP BY student',
      lab,
    );
  }

  /** The statements that hand a student's held results in. */
  acceptance(student: string, lab: string): Statement[] {
    const columns = 'student, lab, digest, size, text';
    const own = 'FROM held_results WHERE student = ? AND lab = ?';
    return [
      [`INSERT OR IGNORE INTO results (${columns}) SELECT ${columns} ${own} ORDER BY rowid`, student, lab],
      [
        `REPLACE INTO entries (key, value) SELECT ? || lower(hex(digest)), at ${own} ORDER BY rowid`,
        RECEIVED,
        student,
        lab,
      ],
      [`DELETE ${own}`, student, lab],
    ];
  }
}
