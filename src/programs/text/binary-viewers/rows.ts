import { bytesOf } from '../../../machine/bytes';
import type { Input } from '../../../shell/process';
import type { BufferedWriter } from '../../kit/lines';

interface Dump {
  readonly skip: number;
  /** Of what is shown; all where it isn't said. */
  readonly length: number | null | undefined;
  readonly width: number;
  /** Without it a `*` stands for rows that repeat the one before. */
  readonly showsAll: boolean;
  readonly show: (row: Uint8Array, at: number) => string;
}

/** Prints inputs as rows of bytes while they are read: they may be disks, or never end. */
export class Rows {
  #read = 0;
  #rest: Uint8Array = new Uint8Array();
  #last = '';
  #starred = false;

  constructor(
    private readonly out: BufferedWriter,
    private readonly dump: Dump,
  ) {}

  async read(input: Pick<Input, 'read'>): Promise<void> {
    const { skip, length, width } = this.dump;
    const end = skip + (length ?? Number.POSITIVE_INFINITY);
    /** A block of whole rows that were all left out, as it will be when it comes again. */
    let silent = { part: '', size: 0 };
    while (this.#read < end) {
      const part = await input.read();
      if (part === null) return;
      if (part === silent.part && this.#read + silent.size <= end) {
        this.#read += silent.size;
        continue;
      }
      const whole = bytesOf(part).subarray(0, end - this.#read);
      const fresh = whole.subarray(Math.max(0, skip - this.#read));
      const bytes = new Uint8Array(this.#rest.length + fresh.length);
      bytes.set(this.#rest);
      bytes.set(fresh, this.#rest.length);
      this.#read += whole.length;
      let [text, at] = ['', 0];
      for (; at + width <= bytes.length; at += width)
        text += this.#row(bytes.subarray(at, at + width), this.#read - bytes.length + at);
      const rest = bytes.subarray(at);
      silent = { part: text === '' && at === whole.length && rest.join() === this.#rest.join() ? part : '', size: at };
      this.#rest = rest;
      await this.out.write(text);
      await this.out.flush();
    }
  }

  #row(row: Uint8Array, at: number): string {
    const [text, wasStarred] = [row.join(), this.#starred];
    this.#starred = !this.dump.showsAll && text === this.#last;
    this.#last = text;
    if (!this.#starred) return this.dump.show(row, at);
    return wasStarred ? '' : '*\n';
  }

  /** Prints the last, shorter row, and what is said of the end's address. */
  async finish(ending: (at: number) => string = () => ''): Promise<void> {
    if (this.#rest.length > 0) await this.out.write(this.#row(this.#rest, this.#read - this.#rest.length));
    await this.out.write(ending(this.#read));
    await this.out.flush();
  }
}

/** Tells each run of printable bytes, where it begins, and whether a zero ends it. */
export async function eachString(
  input: Pick<Input, 'read'>,
  use: (text: string, at: number, terminated: boolean) => Promise<void>,
  end = Number.POSITIVE_INFINITY,
): Promise<void> {
  let [run, at] = ['', 0];
  while (at < end) {
    const part = await input.read();
    if (part === null) break;
    if (run === '' && !/[^\0]/.test(part)) {
      at += part.length;
      continue;
    }
    for (const byte of bytesOf(part).subarray(0, end - at)) {
      if (byte === 9 || (byte >= 32 && byte < 127)) run += String.fromCharCode(byte);
      else if (run !== '') {
        await use(run, at - run.length, byte === 0);
        run = '';
      }
      at++;
    }
  }
  if (run !== '') await use(run, at - run.length, false);
}

/** Printable ASCII as it is, everything else as a dot. */
export function dotted(row: Uint8Array): string {
  return [...row].map((byte) => (byte >= 32 && byte < 127 ? String.fromCharCode(byte) : '.')).join('');
}

/** A number made of bytes, the least first unless said otherwise. */
export function numberAt(row: Uint8Array, at: number, size: number, isBig = false): bigint {
  let value = 0n;
  for (let i = 0; i < size; i++) value = (value << 8n) | BigInt(row[isBig ? at + i : at + size - 1 - i] ?? 0);
  return value;
}

const names: Readonly<Record<number, string>> = {
  0: '\\0',
  7: '\\a',
  8: '\\b',
  9: '\\t',
  10: '\\n',
  11: '\\v',
  12: '\\f',
  13: '\\r',
};

/** A byte as `od -c` and `hexdump -c` show it. */
export function characterName(byte: number): string {
  return names[byte] ?? (byte >= 32 && byte < 127 ? String.fromCharCode(byte) : byte.toString(8).padStart(3, '0'));
}
