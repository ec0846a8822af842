import { join, joinAll } from '../../machine/bytes';
import { holding } from '../../shell/memory';
import type { Input, Output } from '../../shell/process';

/** A buffered line reader. */
export class LineReader {
  #text = '';
  #at = 0;
  #ended = false;
  /** Whether the last line returned ended with the separator. */
  terminated = true;

  /** `beforeWaiting` runs before each read that may block. Use it to flush pending output. */
  constructor(
    readonly input: Pick<Input, 'read'>,
    readonly beforeWaiting: () => Promise<void> = async () => {},
    readonly separator = '\n',
  ) {}

  /** Returns the next line without its separator, or null at the end of the input. */
  async next(): Promise<string | null> {
    for (let searched = this.#at; ;) {
      const end = this.#text.indexOf(this.separator, searched);
      if (end >= 0) {
        const line = this.#text.slice(this.#at, end);
        this.#at = end + 1;
        this.terminated = true;
        return line;
      }
      if (this.#ended) return this.#last();
      const rest = this.#text.slice(this.#at);
      await this.beforeWaiting();
      this.#text = join(rest, await this.#more());
      this.#at = 0;
      searched = Math.max(0, rest.length - 1);
    }
  }

  /** Reads until a block contains the separator or the input ends. */
  async #more(): Promise<string> {
    const parts: string[] = [];
    for (let size = 0; !this.#ended && !parts.at(-1)?.includes(this.separator);) {
      const part = await this.input.read();
      this.#ended = part === null;
      parts.push(part ?? '');
      size = holding(size + (part?.length ?? 0));
    }
    return joinAll(parts);
  }

  #last(): string | null {
    if (this.#at >= this.#text.length) return null;
    const line = this.#text.slice(this.#at);
    this.#at = this.#text.length;
    this.terminated = false;
    return line;
  }

  /** Buffered input that `next` has not returned yet. */
  get rest(): string {
    return this.#text.slice(this.#at);
  }
}

/** Buffers output to save a call per line. Call `flush` before anything that blocks, and at the end. */
export class BufferedWriter {
  #parts: string[] = [];
  #size = 0;

  constructor(readonly output: Output) {}

  async write(text: string): Promise<void> {
    if (this.add(text)) await this.flush();
  }

  /** The synchronous form of `write`. Returns true if the caller should flush. */
  add(text: string): boolean {
    this.#parts.push(text);
    this.#size += text.length;
    return this.#size > 16384;
  }

  readonly flush = async (): Promise<void> => {
    if (this.#parts.length === 0) return;
    const text = this.#parts.join('');
    this.#parts = [];
    this.#size = 0;
    await this.output.write(text);
  };
}

/** A string as an input stream, for a child process's standard input. */
export class TextInput implements Input {
  readonly isTerminal = false;
  #rest: string;

  constructor(text: string) {
    this.#rest = text;
  }

  async read(): Promise<string | null> {
    const rest = this.#rest;
    this.#rest = '';
    return rest === '' ? null : rest;
  }

  async readLine(): Promise<string | null> {
    if (this.#rest === '') return null;
    const end = this.#rest.indexOf('\n');
    const line = end < 0 ? this.#rest : this.#rest.slice(0, end);
    this.#rest = end < 0 ? '' : this.#rest.slice(end + 1);
    return line;
  }

  async readAll(): Promise<string> {
    return (await this.read()) ?? '';
  }
}
