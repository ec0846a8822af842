import manualPage from '../../../../content/man/commands/gzip.txt?raw';
import { bytesOf, textOf } from '../../../machine/bytes';
import { FileError, lookup, removeFile, writeFile } from '../../../machine/files';
import type { Process, Program } from '../../../shell/process';
import { exitWith, failWith } from '../../kit/errors';
import { helpFrom } from '../../kit/help';
import { harmless, optionList, type ParsedArgs } from '../../kit/options';
import { programName, readCommandLine } from '../../kit/program';
import { absolute, changing, openOperand } from '../../system/coreutils/common';
import { type Codec, CodecError, isPackedBy, unpackWith } from './codec';

const options = optionList(
  'stdout: -c, --stdout, --to-stdout',
  'unpack: -d, --decompress, --uncompress',
  '-f, --force',
  '-h, --help',
  '-k, --keep',
  '-l, --list',
  'noName: -n, --no-name',
  'name: -N, --name',
  harmless('-q, --quiet'),
  '-r, --recursive',
  '-S, --suffix=SUF',
  '-t, --test',
  '-v, --verbose',
  '-V, --version',
  harmless('-1, -2, -3, -4, -5, -6, -7, -8, -9, --fast, --best'),
);
type Options = ParsedArgs<(typeof options)[number]['key']>;

/** The others read the same letters, and have none for these. */
const GZIP_ONLY: readonly string[] = ['list', 'noName', 'name', 'recursive'];

/** What a program says of a file that it can't unpack, and its exit status. */
export function complaintOf({ name, foreign }: Codec, file: string, { message }: CodecError): [string, number] {
  if (name === 'gzip') return [`\ngzip: ${file}: ${message}\n`, 1];
  const colon = name === 'bzip2' && message === foreign ? '' : ':';
  return [`${name}: ${file === 'stdin' ? '(stdin)' : file}${colon} ${message}\n`, name === 'xz' ? 1 : 2];
}

/** gzip, bzip2 or xz. Called as `gunzip` or `bzcat` it has options already. */
export const compressor =
  (codec: Codec): Program =>
  async (process) => {
    const { name, version } = codec;
    const called = programName(process);
    const preset = called.endsWith('cat') ? ['unpack', 'stdout'] : called.includes('un') ? ['unpack'] : [];
    const help = helpFrom(manualPage, `Usage: ${name} [OPTION]... [FILE]...`);
    const given = await readCommandLine(process, {
      options: options.filter(({ key }) => name === 'gzip' || !GZIP_ONLY.includes(key)),
      name,
      usage: `Try \`${name} --help' for more information.\n`,
      answers: { help, version: `${version}\n` },
    });
    if (typeof given === 'number') return given;
    const has = (key: Parameters<Options['has']>[0]) => given.has(key) || preset.some((each) => each === key);
    const job = new Job(process, codec, { ...given, has });
    let status = 0;
    for (const operand of given.operands.length === 0 ? ['-'] : given.operands)
      status = Math.max(status, await job.one(operand));
    return status;
  };

class Job {
  readonly #unpacks: boolean;
  readonly #suffix: string;
  #listed = false;

  constructor(
    readonly process: Process,
    readonly codec: Codec,
    readonly options: Options,
  ) {
    this.#unpacks = options.has('unpack') || options.has('test') || options.has('list');
    this.#suffix = options.value('suffix') ?? codec.suffix;
  }

  async #complain(message: string): Promise<number> {
    return failWith(this.process, `${this.codec.name}: ${message}`);
  }

  async one(operand: string): Promise<number> {
    const { process, options } = this;
    let name = operand;
    if (operand !== '-') {
      const find = (path: string) => lookup(process.machine, absolute(process, path), { as: process.credentials });
      const inode = find(name);
      if (!inode && this.#unpacks && !name.endsWith(this.#suffix)) name += this.#suffix;
      const found = find(name);
      if (!found) return this.#complain(`${name}: No such file or directory`);
      if (found.kind === 'directory') {
        if (!options.has('recursive')) {
          await this.#complain(`${name} is a directory -- ignored`);
          return 2;
        }
        let status = 0;
        for (const entry of Object.keys(found.entries).sort())
          status = Math.max(status, await this.one(`${name}/${entry}`));
        return status;
      }
    }
    let bytes: Uint8Array;
    try {
      bytes = bytesOf(await (await openOperand(process, name)).readAll());
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      return this.#complain(`${name}: ${error.text}`);
    }
    const shown = name === '-' ? 'stdin' : name;
    const inPlace = name !== '-' && !options.has('stdout') && !options.has('test') && !options.has('list');
    if (inPlace && this.#unpacks !== name.endsWith(this.#suffix)) {
      await this.#complain(
        this.#unpacks
          ? `${name}: unknown suffix -- ignored`
          : `${name} already has ${this.#suffix} suffix -- unchanged`,
      );
      return 2;
    }
    const copiesPlainFiles = this.#unpacks && options.has('force') && options.has('stdout');
    if (copiesPlainFiles && !isPackedBy(this.codec, bytes)) return exitWith(process, textOf(bytes));

    let result: Uint8Array;
    try {
      result = this.#unpacks ? unpackWith(this.codec, bytes) : this.codec.pack(bytes);
    } catch (error) {
      if (!(error instanceof CodecError)) throw error;
      const [text, status] = complaintOf(this.codec, shown, error);
      await process.stderr.write(text);
      return status;
    }
    if (options.has('list')) return this.#list(name, bytes.length, result.length);
    if (options.has('test')) {
      if (options.has('verbose')) await process.stderr.write(`${shown}:\t OK\n`);
      return 0;
    }
    if (!inPlace) return exitWith(process, textOf(result));
    return this.#replace(name, bytes.length, result);
  }

  async #replace(name: string, before: number, result: Uint8Array): Promise<number> {
    const { process, options } = this;
    const target = this.#unpacks ? name.slice(0, -this.#suffix.length) : name + this.#suffix;
    if (lookup(process.machine, absolute(process, target)) && !options.has('force')) {
      const asked = process.stdin.isTerminal;
      await process.stderr.write(
        `${this.codec.name}: ${target} already exists;${asked ? ' do you wish to overwrite (y or n)? ' : '\tnot overwritten\n'}`,
      );
      if (!asked || !/^y/i.test((await process.stdin.readLine()) ?? '')) {
        if (asked) await process.stderr.write('\tnot overwritten\n');
        return 2;
      }
    }
    try {
      process.transact((_, machine) => {
        const old = lookup(machine, absolute(process, name));
        const mode = old?.mode ?? 0o644;
        const file = writeFile(machine, absolute(process, target), textOf(result), { ...changing(process), mode });
        if (old) file.mtime = old.mtime;
        if (!options.has('keep')) removeFile(machine, absolute(process, name), changing(process));
      });
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      return this.#complain(`${target}: ${error.text}`);
    }
    if (options.has('verbose')) {
      const [packed, plain] = this.#unpacks ? [before, result.length] : [result.length, before];
      await process.stderr.write(
        `${name}:\t${ratio(packed, plain)}% -- ${options.has('keep') ? 'created' : 'replaced with'} ${target}\n`,
      );
    }
    return 0;
  }

  async #list(name: string, packed: number, plain: number): Promise<number> {
    const heading = '         compressed        uncompressed  ratio uncompressed_name\n';
    if (!this.#listed) await this.process.stdout.write(heading);
    this.#listed = true;
    const shown = name === '-' ? 'stdout' : name.replace(/\.gz$/, '');
    await this.process.stdout.write(
      `${String(packed).padStart(19)} ${String(plain).padStart(19)} ${ratio(packed, plain)}% ${shown}\n`,
    );
    return 0;
  }
}

/** How much smaller it became; the header doesn't count. */
function ratio(packed: number, plain: number): string {
  return (plain === 0 ? 0 : (100 * (plain - (packed - 20))) / plain).toFixed(1).padStart(5);
}
