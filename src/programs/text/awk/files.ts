import { FileError } from '../../../machine/files';
import { openOutput } from '../../../shell/openpath';
import type { Process } from '../../../shell/process';
import { BufferedWriter, TextInput } from '../../kit/lines';
import { absolute, openOperand } from '../../system/coreutils/common';
import { RecordReader } from './record';

/** A mistake that ends the program with status 2. */
export class AwkFatalError extends Error {}

interface Command {
  readonly parts: string[];
}

/** Files and commands that a program reads from and writes to, by the names that it uses for them. */
export class AwkFiles {
  readonly out: BufferedWriter;
  readonly #outputs = new Map<string, BufferedWriter>();
  readonly #commands = new Map<string, Command>();
  readonly #readers = new Map<string, RecordReader | null>();
  #stdin: RecordReader | null = null;

  constructor(readonly process: Process) {
    this.out = new BufferedWriter(process.stdout);
  }

  readonly flush = async (): Promise<void> => {
    await this.out.flush();
    for (const output of this.#outputs.values()) await output.flush();
  };

  /** Standard input is one stream, by whatever way it is read. */
  get stdin(): RecordReader {
    this.#stdin ??= new RecordReader(this.process.stdin, this.flush);
    return this.#stdin;
  }

  async write(operator: '>' | '>>' | '|', name: string, text: string): Promise<void> {
    if (operator === '|') {
      const command = this.#commands.get(name) ?? { parts: [] };
      this.#commands.set(name, command);
      command.parts.push(text);
      return;
    }
    if (name === '/dev/stdout' || name === '-') {
      await this.out.write(text);
      return;
    }
    let output = this.#outputs.get(name);
    if (!output) {
      try {
        const append = operator === '>>';
        output = new BufferedWriter(
          name === '/dev/stderr'
            ? this.process.stderr
            : await openOutput(this.process, absolute(this.process, name), { append }),
        );
      } catch (error) {
        if (!(error instanceof FileError)) throw error;
        throw new AwkFatalError(`cannot redirect to \`${name}': ${error.text}`);
      }
      this.#outputs.set(name, output);
    }
    await output.write(text);
    if (name === '/dev/stderr') await output.flush();
  }

  /** What `getline < name` reads from; null where it can't be opened. */
  async reader(name: string): Promise<RecordReader | null> {
    if (name === '-' || name === '/dev/stdin') return this.stdin;
    const known = this.#readers.get(name);
    if (known !== undefined) return known;
    await this.flush();
    let reader: RecordReader | null = null;
    try {
      reader = new RecordReader(await openOperand(this.process, name), this.flush);
      this.#readers.set(name, reader);
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
    }
    return reader;
  }

  async commandReader(command: string): Promise<RecordReader> {
    const key = `|${command}`;
    const known = this.#readers.get(key);
    if (known) return known;
    await this.flush();
    const { stdout, stderr, status } = await this.process.capture(['sh', '-c', command]);
    await this.process.stderr.write(stderr);
    const reader = new RecordReader(new TextInput(stdout), this.flush);
    this.#readers.set(key, reader);
    this.#statuses.set(key, status);
    return reader;
  }
  readonly #statuses = new Map<string, number>();

  async system(command: string): Promise<number> {
    await this.flush();
    return this.process.run(['sh', '-c', command]);
  }

  /** Gives the status of what ended; -1 where nothing of that name is open. */
  async close(name: string): Promise<number> {
    const command = this.#commands.get(name);
    if (command) {
      this.#commands.delete(name);
      await this.flush();
      return this.process.run(['sh', '-c', name], { stdin: new TextInput(command.parts.join('')) });
    }
    const output = this.#outputs.get(name);
    await output?.flush();
    const known = this.#outputs.delete(name) || this.#readers.delete(name);
    const status = this.#statuses.get(`|${name}`);
    const ran = this.#readers.delete(`|${name}`);
    this.#statuses.delete(`|${name}`);
    return ran ? (status ?? 0) : known ? 0 : -1;
  }

  async closeAll(): Promise<void> {
    await this.flush();
    for (const name of [...this.#commands.keys()]) await this.close(name);
  }
}
