import { memoize } from '../../kernel/memoize';
import { bytesOf, textOf } from '../../machine/bytes';
import { fault } from './errors';

// SQLite's own WebAssembly build, without the JavaScript that comes with it. What `loadSqlite` hands it is all that it can
// reach: no files, no network, no clock but the one that it is told.
// It stays at 3.51: later builds write 1.1 * 3 as 3.3000000000000003, which a real server's decimals never show.
// 3.55 has SQLITE_DBCONFIG_FP_DIGITS for that, but its WebAssembly build answers it with an error.

export type Value = string | number | bigint | null;
/** A function's result that stays a fraction even if it is whole. */
export interface Fraction {
  readonly fraction: number;
}
export type SqlFunction = (...values: Value[]) => Value | Fraction;

/** What SQLite says of a statement, and at which character. */
export class SqliteError extends Error {
  constructor(
    message: string,
    readonly offset: number,
  ) {
    super(message);
  }
}

export interface Rows {
  /** `table` and `origin` are empty for what is computed. */
  readonly columns: { name: string; table: string; origin: string }[];
  readonly rows: Value[][];
  readonly changes: number;
}

const PAGE = 65536;
const MOST_PAGES = 1536;
/** Steps of SQLite's machine that a statement may take. Steps, not time: every computer gives up at the same row. */
const MOST_STEPS = 20_000_000;
const TICK = 100;
/** What it counts as when a value crosses over to us. */
const CROSSING = 30;
/** Bytes of a value, and so of a table's rows. */
export const MOST_BYTES = 2_000_000;
const [NO_MEMORY, INTERRUPTED, TOO_BIG, ROW, DONE] = [7, 9, 18, 100, 101];
const [INTEGER, FLOAT, NULL] = [1, 2, 5];
const [UTF8, TRANSIENT, LIMIT_LENGTH, LIMIT_DEPTH, LARGEST_ALLOCATION, ENOSYS] = [1, -1, 0, 3, 5, 52];

/** A module that exports what it imports, `t(i32): i32` and `f(i32, i32, i32)`: only so do our functions get C addresses. */
const RELAY = [
  [0, 97, 115, 109, 1, 0, 0, 0],
  [1, 12, 2, 96, 1, 127, 1, 127, 96, 3, 127, 127, 127, 0],
  [2, 13, 2, 1, 101, 1, 116, 0, 0, 1, 101, 1, 102, 0, 1],
  [7, 9, 2, 1, 116, 0, 0, 1, 102, 0, 1],
].flat();

let library: WebAssembly.Exports;
let memory: WebAssembly.Memory;
/** Addresses of the two callbacks, and of two words for what C gives back through pointers. */
const address = { tick: 0, invoke: 0, out: 0 };
let loading: Promise<void> | undefined;
let current: Scratch | undefined;

const exportOf = memoize((name: string) => library[`sqlite3_${name}`]);
const encoder = new TextEncoder();

function c<T = number>(name: string, ...values: (number | bigint)[]): T {
  return (exportOf(name) as (...values: unknown[]) => T)(...values);
}

const wordAt = (pointer: number) => new DataView(memory.buffer).getInt32(pointer, true);

function textAt(pointer: number, length?: number): string {
  const bytes = new Uint8Array(memory.buffer, pointer);
  return pointer === 0 ? '' : textOf(bytes.subarray(0, length ?? bytes.indexOf(0)));
}

function withText<T>(text: string, use: (pointer: number, length: number) => T): T {
  // ASCII, whose size is known, is written straight into SQLite's memory.
  const bytes = /[\u0080-\uffff]/.test(text) ? bytesOf(text) : undefined;
  const { length } = bytes ?? text;
  const pointer = c('malloc', length + 1) || fault('interrupted');
  const target = new Uint8Array(memory.buffer, pointer, length + 1);
  if (bytes) target.set(bytes);
  else encoder.encodeInto(text, target);
  target[length] = 0;

  try {
    return use(pointer, length);
  } finally {
    c('free', pointer);
  }
}

function grow(bytes: number): number {
  const pages = Math.ceil((bytes >>> 0) / PAGE) + 32;
  if (pages > MOST_PAGES) return 0;
  memory.grow(pages - memory.buffer.byteLength / PAGE);
  return 1;
}

async function load(): Promise<void> {
  const { default: url } = await import('@sqlite.org/sqlite-wasm/sqlite3.wasm?url&inline');
  const module = await WebAssembly.compile(Uint8Array.fromBase64(url.slice(url.indexOf(',') + 1)));
  memory = new WebAssembly.Memory({ initial: 128, maximum: MOST_PAGES });
  const refused = (answer: number) =>
    Object.fromEntries(WebAssembly.Module.imports(module).map(({ name }) => [name, () => answer]));
  const env = {
    ...refused(-ENOSYS),
    memory,
    emscripten_resize_heap: grow,
    emscripten_date_now: () => current?.time ?? 0,
  };
  library = (await WebAssembly.instantiate(module, { env, wasi_snapshot_preview1: refused(ENOSYS) })).exports;
  const { instance } = await WebAssembly.instantiate(Uint8Array.from(RELAY), {
    e: {
      t: () => current?.tick(),
      f: (call: number, count: number, values: number) => current?.invoke(call, count, values),
    },
  });
  const table = library.__indirect_function_table as WebAssembly.Table;
  address.tick = table.grow(1, instance.exports.t);
  address.invoke = table.grow(1, instance.exports.f);
  (library.__wasm_call_ctors as () => void)();
  address.out = c('malloc', 8);
}

export function loadSqlite(): Promise<void> {
  loading ??= load();
  return loading;
}

/** Work of our own for the statement under way counts against its share too. */
export const charge = (steps: number) => current?.charge(steps);

/** An empty database in memory that lasts for one statement of a client. */
export class Scratch {
  readonly #handle: number;
  readonly #functions: SqlFunction[] = [];
  /** The functions that no statement has named so far. */
  readonly #unregistered = new Map<string, SqlFunction>();
  #steps = 0;
  /** What one of our functions threw: it mustn't unwind through C. */
  #thrown: unknown;

  constructor(readonly time: number) {
    current = this;
    // Forgets its generator, whose next seed is the simulated time.
    c('randomness', 0, 0);
    withText(':memory:', (name) => c('open', name, address.out));
    this.#handle = wordAt(address.out);
    c('limit', this.#handle, LIMIT_LENGTH, MOST_BYTES);
    c('limit', this.#handle, LIMIT_DEPTH, 200);
    c('progress_handler', this.#handle, TICK, address.tick, 0);
    this.#largestAllocation();
  }

  close(): void {
    c('close_v2', this.#handle);
    current = undefined;
  }

  define(name: string, work: SqlFunction): void {
    this.#unregistered.set(name.toLowerCase(), work);
  }

  /** Registering all of a server's functions would take longer than most statements do. */
  #registerFunctionsIn(sql: string): void {
    const words = sql.toLowerCase();
    for (const [name, work] of this.#unregistered) {
      if (!words.includes(name)) continue;
      this.#unregistered.delete(name);
      const index = this.#functions.push(work) - 1;
      withText(name, (text) => c('create_function', this.#handle, text, -1, UTF8, index, address.invoke, 0, 0));
    }
  }

  /** Runs the first statement of a text, with `?` standing for `parameter`. Throws SqliteError and SqlError. */
  run(sql: string, parameter?: string): Rows {
    this.#registerFunctionsIn(sql);
    const prepared = withText(sql, (text, length) => c('prepare_v2', this.#handle, text, length, address.out, 0));
    if (prepared !== 0) this.#fail(prepared, sql);
    const statement = wordAt(address.out);
    try {
      if (parameter !== undefined)
        if (withText(parameter, (text, length) => c('bind_text', statement, 1, text, length, TRANSIENT))) fault('full');
      const columns = Array.from({ length: c('column_count', statement) }, (_, at) => ({
        name: textAt(c('column_name', statement, at)),
        table: textAt(c('column_table_name', statement, at)),
        origin: textAt(c('column_origin_name', statement, at)),
      }));
      const rows: Value[][] = [];
      for (let code = c('step', statement); code !== DONE; code = c('step', statement)) {
        if (code !== ROW) this.#fail(code, sql);
        rows.push(columns.map((_, at) => this.#value(c('column_value', statement, at))));
      }
      return { columns, rows, changes: c('changes', this.#handle) };
    } finally {
      c('finalize', statement);
    }
  }

  /** Whether the statement has had its share. Steps on long texts count for more. */
  tick(): number {
    this.#steps += TICK + this.#largestAllocation() / 16;
    return Number(this.#steps > MOST_STEPS);
  }

  invoke(call: number, count: number, values: number): void {
    try {
      const given = Array.from({ length: count }, (_, at) => this.#value(wordAt(values + 4 * at)));
      const result = this.#functions[c('user_data', call)]?.(...given) ?? null;
      this.charge(CROSSING + (typeof result === 'string' ? result.length : 0));
      // A fraction that is only handed back stays one, or 5.0 / 2 would be 2.
      const isFraction = count === 1 && result === given[0];
      if (result === null) c('result_null', call);
      else if (typeof result === 'object') c('result_double', call, result.fraction);
      else if (typeof result === 'string')
        withText(result, (text, length) => c('result_text', call, text, length, TRANSIENT));
      else if (typeof result === 'bigint' || (Number.isSafeInteger(result) && !isFraction))
        c('result_int64', call, BigInt(result));
      else c('result_double', call, result);
    } catch (error) {
      this.#thrown = error;
      c('result_error_code', call, 1);
    }
  }

  #largestAllocation(): number {
    c('status', LARGEST_ALLOCATION, address.out, address.out + 4, 1);
    return wordAt(address.out + 4);
  }

  charge(steps: number): void {
    this.#steps += steps;
    if (this.#steps > MOST_STEPS) fault('interrupted');
  }

  #value(pointer: number): Value {
    this.charge(CROSSING);
    const type = c('value_type', pointer);
    if (type === NULL) return null;
    if (type === INTEGER) return c<bigint>('value_int64', pointer);
    if (type === FLOAT) return c('value_double', pointer);
    const text = textAt(c('value_text', pointer), c('value_bytes', pointer));
    this.#steps += text.length;
    return text;
  }

  #fail(code: number, sql: string): never {
    if (this.#thrown) throw this.#thrown;
    if (code === INTERRUPTED || code === NO_MEMORY) fault('interrupted');
    if (code === TOO_BIG) fault('full');
    const offset = c('error_offset', this.#handle);
    const before = offset < 0 ? -1 : textOf(bytesOf(sql).subarray(0, offset)).length;
    throw new SqliteError(textAt(c('errmsg', this.#handle)), before);
  }
}
