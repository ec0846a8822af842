import { DatabaseSync } from 'node:sqlite';
import { classClient } from '../../../src/classroom/live/client';
import { Checksum } from '../../../src/classroom/server/checksum';
import { ClassFile, StorageError } from '../../../src/classroom/server/class-file';
import type { EndFiles } from '../../../src/classroom/server/confirmed-end';
import { Exams } from '../../../src/classroom/server/exams/exams';
import type { DrawPaper } from '../../../src/classroom/server/exams/papers/draw-paper';
import { PaperPool } from '../../../src/classroom/server/exams/papers/paper-pool';
import { classRoutes } from '../../../src/classroom/server/routes';
import { createClass } from '../../../src/classroom/server/schema';
import { ClassStore } from '../../../src/classroom/server/store';
import type { ClassDatabase } from '../../../src/classroom/server/tables';

/** A failure that the test has caused. */
export class InjectedFault extends Error {}

/** The real routes and store on SQLite in memory, behind a network that misbehaves while `isFaulty`. No socket is opened. */
export class UnreliableClass {
  isFaulty = false;
  /** The server's clock. */
  now = Date.UTC(2027, 0, 4, 9);
  /** Sees each request that the server has accepted, even if the answer is then lost. */
  onServed?: (request: Request, response: Response) => Promise<void>;
  store!: ClassStore;
  #routes!: ReturnType<typeof classRoutes>;
  readonly #sqlite = new DatabaseSync(':memory:');
  readonly #file = new ClassFile({
    database: this.#sqlite,
    checksum: new Checksum(this.#sqlite),
    close: () => this.#sqlite.close(),
  });
  #copies = 0;
  readonly #delayed: Request[] = [];
  readonly #database: ClassDatabase = {
    all: (sql, values) => this.#file.all(sql, values),
    write: (statements) => {
      if (this.fails(0.05)) throw new StorageError('the disk is full');
      this.#file.write(statements);
    },
  };

  exams!: Exams;
  endFiles?: EndFiles;
  /** A model, because setting real machines up takes seconds. */
  drawPaper: DrawPaper = async ({ paper, seed }) => ({ 'en.md': `${paper.files?.['en.md'] ?? paper.code} ${seed}` });

  constructor(readonly random: () => number = () => 0) {
    createClass(this.#database);
    this.restart();
  }

  get instructor() {
    return this.client(this.store.secret);
  }

  /** Of two writes to an entry the later one wins, so a late copy of a course would count as another edit. */
  get editor() {
    return this.client(this.store.secret, undefined, false);
  }

  fails(chance: number): boolean {
    return this.isFaulty && this.random() < chance;
  }

  /** Forgets all that the server held in memory. */
  restart(): void {
    const write: ClassDatabase['write'] = (statements) => {
      if (store !== this.store) throw new StorageError('the server was killed');
      this.#database.write(statements);
    };
    const store: ClassStore = new ClassStore({ ...this.#database, write }, undefined, () => this.now);
    this.store = store;
    this.exams = new Exams(store, undefined, new PaperPool([(order) => this.drawPaper(order)]));
    this.#routes = classRoutes(
      store,
      () => [],
      undefined,
      this.exams,
      (key) => this.endFiles?.(key),
    );
  }

  /** Restarts on a class file as it was before anybody sent work. */
  restoreEarlyCopy(): void {
    this.#sqlite.exec('DELETE FROM results; DELETE FROM parts; DELETE FROM sqlite_sequence');
    this.restart();
  }

  /** Returns a function that restarts on a class file with the sittings as they are now. */
  copySittings(): () => void {
    const copy = `copy_${++this.#copies}`;
    const run = (sql: (table: string) => string) => this.#sqlite.exec(['sittings', 'input'].map(sql).join(';'));
    run((table) => `CREATE TEMP TABLE ${copy}_${table} AS SELECT * FROM ${table}`);

    return () => {
      run((table) => `DELETE FROM ${table}; INSERT INTO ${table} SELECT * FROM ${copy}_${table}`);
      this.restart();
    };
  }

  /** `meanwhile` runs while a response is on its way. */
  client(credential: string, meanwhile = async () => {}, mayComeLate = true) {
    return classClient('http://127.0.0.1/', credential, async (request) => {
      if (mayComeLate && request.method !== 'GET' && this.fails(0.3)) this.#delayed.push(request.clone());
      if (this.fails(0.15)) throw new InjectedFault('the request is lost');
      const response = await this.#serve(request);
      await meanwhile();
      if (this.fails(0.15)) throw new InjectedFault('the response is lost');
      return response;
    });
  }

  async #serve(request: Request): Promise<Response> {
    const response = await this.#routes.fetch(this.onServed ? request.clone() : request);
    if (response.ok) await this.onServed?.(request, response.clone());
    return response;
  }

  /** Delivers copies of earlier requests, in any order. */
  async deliverDelayed(count = this.#delayed.length): Promise<void> {
    for (let done = 0; done < count; done++)
      for (const request of this.#delayed.splice(Math.floor(this.random() * this.#delayed.length), 1))
        await this.#serve(request);
  }

  close(): void {
    this.#sqlite.close();
  }
}
