import { ClassError } from '../live/protocol';
import { type ClassFile, type Statement, StorageError } from './class-file';

export type ClassDatabase = Pick<ClassFile, 'all' | 'write'>;

/** After a failed write, a small one may still succeed. So the warning stays for a while. */
const FAILING_MS = 15_000;

/** Queries on the class file, for the stores. */
export class Tables {
  readonly #database: ClassDatabase;
  readonly #warn: (message: string) => void;
  /** By table, then by query. */
  readonly #cache = new Map<string, Map<string, unknown[]>>();
  #failedAt = 0;

  constructor(database: ClassDatabase, warn: (message: string) => void) {
    this.#database = database;
    this.#warn = warn;
  }

  get isFailing(): boolean {
    return Date.now() < this.#failedAt + FAILING_MS;
  }

  rows<Row>(...[sql, ...values]: Statement): Row[] {
    return this.#database.all(sql, values) as Row[];
  }

  /** For what is polled. During an exam, reading it each time would delay the students' input. */
  cachedRows<Row>(columns: string, table: string): readonly Row[] {
    const answers = this.#cache.get(table) ?? new Map<string, unknown[]>();
    const rows = answers.get(columns) ?? this.rows(`SELECT ${columns} FROM ${table}`);
    this.#cache.set(table, answers.set(columns, rows));
    return rows as Row[];
  }

  /** The first value of the answer, or 0. */
  number(...statement: Statement): number {
    return Number(Object.values(this.rows<object>(...statement)[0] ?? {})[0] ?? 0);
  }

  /** Returns once the change is on the disk. Throws ClassError. */
  write(...statements: readonly Statement[]): void {
    for (const table of this.#cache.keys())
      if (statements.some(([sql]) => sql.includes(table))) this.#cache.delete(table);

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
