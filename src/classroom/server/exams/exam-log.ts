import { firstSettingsKey } from '../../gradebook/entries';
import type { LoggedChange } from '../../sittings/changes';
import type { Statement } from '../class-file';
import type { Tables } from '../tables';

/** A student had work in a lab when the class file was upgraded to sittings. */
interface EarlierWork {
  readonly lab: string;
  readonly student: string;
}

/** What has happened to the exams of a class, apart from their sittings. */
export class ExamLog {
  readonly #tables: Tables;
  readonly #entry: (key: string) => string;
  /** Every report asks for the rules. */
  #cache: LoggedChange[] | undefined;
  #earlierWork: EarlierWork[] | undefined;

  constructor(tables: Tables, entry: (key: string) => string) {
    this.#tables = tables;
    this.#entry = entry;
  }

  all(): readonly LoggedChange[] {
    this.#cache ??= this.#tables
      .rows<{ change: string }>('SELECT change FROM exam_changes ORDER BY at, rowid')
      .map(({ change }) => JSON.parse(change));
    return this.#cache;
  }

  changesTo(lab: string): LoggedChange[] {
    const first = this.#entry(firstSettingsKey(lab));
    const later = this.all().filter((change) => change.lab === lab);
    return first ? [JSON.parse(first), ...later] : later;
  }

  has(id: string): boolean {
    return this.all().some((change) => change.id === id);
  }

  /** The statement that logs a change. The caller writes it at once, together with the change's effects. */
  addition(change: LoggedChange): Statement {
    this.#cache = undefined;
    return ['INSERT OR IGNORE INTO exam_changes VALUES (?, ?, ?)', change.id, change.at, JSON.stringify(change)];
  }

  earlierWork(): readonly EarlierWork[] {
    this.#earlierWork ??= this.#tables.rows('SELECT lab, student FROM earlier_work');
    return this.#earlierWork;
  }

  /** The students who have earlier work in this lab. */
  begunEarlier(lab: string): string[] {
    return this.earlierWork().flatMap((work) => (work.lab === lab ? work.student : []));
  }

  /** Throws ClassError. */
  restoreEarlierWork(works: readonly EarlierWork[]): void {
    const insert = 'INSERT OR IGNORE INTO earlier_work VALUES (?, ?)';
    this.#tables.write(...works.map(({ lab, student }): Statement => [insert, lab, student]));
    this.#earlierWork = undefined;
  }
}
