import manualPage from '../../../../content/man/commands/sed.txt?raw';
import { byteLength } from '../../../machine/bytes';
import { FileError, lookup, placeInode, realPath, removeFile, rename, replaceFile, stat } from '../../../machine/files';
import { contentOf, portableKey, settleProgram } from '../../../machine/program-files';
import { labelOf, takesLabels } from '../../../machine/selinux/labels';
import { openOutput } from '../../../shell/openpath';
import type { Process } from '../../../shell/process';
import { spaceLeft } from '../../../storage/space';
import type { RegularFile } from '../../../world/file';
import { helpFrom } from '../../kit/help';
import { BufferedWriter, LineReader } from '../../kit/lines';
import { harmless, optionList, type ParsedArgs } from '../../kit/options';
import { program } from '../../kit/program';
import { absolute, changing, complain, openOperand } from '../../system/coreutils/common';
import { parseScript, ScriptError, type Source as ScriptSource } from './parse';
import { Run, type Settings, Sink, type Source, type Surroundings } from './run';
import type { Command } from './script';

const usage = helpFrom(manualPage, 'Usage: sed [OPTION]... {script-only-if-no-other-script} [input-file]...');

const options = optionList(
  '-n, --quiet, --silent',
  '-e, --expression=VALUE',
  '-f, --file=VALUE',
  '-E, -r, --regexp-extended',
  '-i, --in-place[=SUFFIX]',
  '-l, --line-length=N',
  '-s, --separate',
  harmless('-u, --unbuffered'),
  '-z, --null-data',
  '--follow-symlinks',
  '--sandbox',
  '--help',
  '--version',
);

export const sed = program(
  {
    options,
    usage,
    status: 1,
    answers: { help: usage, version: 'sed (GNU sed) 4.8\n' },
  },
  async (process, given) => {
    try {
      return await edit(process, given);
    } catch (error) {
      if (!(error instanceof ScriptError)) throw error;
      return complain(process, error.message, error.status);
    }
  },
);

async function edit(process: Process, given: ParsedArgs): Promise<number> {
  const operands = [...given.operands];
  const sources: ScriptSource[] = [];
  for (const { key, value } of given.given) {
    if (key === 'expression') sources.push({ text: value ?? '', file: null });
    if (key === 'file') sources.push({ text: await scriptFile(process, value ?? ''), file: value });
  }
  if (sources.length === 0) {
    const first = operands.shift();
    if (first === undefined) {
      await process.stderr.write(usage);
      return 1;
    }
    sources.push({ text: first, file: null });
  }
  const commands = parseScript(sources, given.has('regexp-extended'));
  const settings: Settings = {
    quiet: given.has('quiet') || /^#n(\n|$)/.test(sources[0]?.text ?? ''),
    separate: given.has('separate') || given.has('in-place'),
    separator: given.has('null-data') ? '\0' : '\n',
    width: Number(given.value('line-length') ?? 70),
  };
  if (
    given.has('sandbox') &&
    commands.some(({ letter, substitution: s }) => /[erRwW]/.test(letter) || s?.runs || s?.file)
  )
    throw new ScriptError('-e expression #1, char 0: e/r/w commands disabled in sandbox mode');
  if (!given.has('in-place')) return new Stream(process, commands, settings).run(operands);
  if (operands.length === 0) throw new ScriptError('no input files', 4);
  let status = 0;
  for (const file of operands) {
    const outcome = await inPlace(process, commands, settings, file, given);
    if (outcome.status !== 0) status = outcome.status;
    if (outcome.stops) break;
  }
  return status;
}

async function scriptFile(process: Process, name: string): Promise<string> {
  try {
    return (await (await openOperand(process, name)).readAll()).replace(/\n$/, '');
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    throw new ScriptError(`couldn't open file ${name}: ${error.text}`, 4);
  }
}

/** Runs a script on files that are read one after the other, and prints. */
class Stream {
  readonly #out: BufferedWriter;
  readonly #files = new Map<string, { readonly sink: Sink; readonly buffer: BufferedWriter }>();
  #status = 0;

  constructor(
    readonly process: Process,
    readonly commands: readonly Command[],
    readonly settings: Settings,
    out?: BufferedWriter,
  ) {
    this.#out = out ?? new BufferedWriter(process.stdout);
  }

  readonly #flush = async (): Promise<void> => {
    await this.#out.flush();
    for (const { buffer } of this.#files.values()) await buffer.flush();
  };

  async run(files: readonly string[]): Promise<number> {
    await this.#openFiles();
    const names = files.length === 0 ? ['-'] : [...files];
    // Separate files have line numbers and last lines of their own.
    const groups = this.settings.separate ? names.map((name) => [name]) : [names];
    let status = 0;
    for (const group of groups) {
      const run = new Run(this.commands, this.#source(group), this.#surroundings(), this.settings);
      status = await run.all();
      await this.#flush();
      if (status !== 0) break;
    }
    return status || this.#status;
  }

  #source(names: string[]): Source {
    return {
      open: async () => {
        for (let name = names.shift(); name !== undefined; name = names.shift()) {
          const lines = await this.#open(name);
          if (lines) return { name, lines };
        }
        return null;
      },
    };
  }

  async #open(name: string): Promise<LineReader | null> {
    try {
      return new LineReader(await openOperand(this.process, name), this.#flush, this.settings.separator);
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      await this.#flush();
      if (error.code === 'EISDIR') throw new ScriptError(`read error on ${name}: ${error.text}`, 4);
      await complain(this.process, `can't read ${name}: ${error.text}`);
      this.#status = 2;
      return null;
    }
  }

  /** Files that are written to are there, and empty, before anything is read. */
  async #openFiles(): Promise<void> {
    const { process } = this;
    for (const { letter, text, substitution } of this.commands) {
      const name = /[wW]/.test(letter) ? text : (substitution?.file ?? null);
      if (name === null || name === '/dev/stdout' || this.#files.has(name)) continue;
      try {
        const output = name === '/dev/stderr' ? process.stderr : await openOutput(process, absolute(process, name));
        const buffer = new BufferedWriter(output);
        this.#files.set(name, { buffer, sink: new Sink(buffer, this.settings.separator) });
      } catch (error) {
        if (!(error instanceof FileError)) throw error;
        throw new ScriptError(`couldn't open file ${name}: ${error.text}`, 4);
      }
    }
  }

  #surroundings(): Surroundings {
    const { process } = this;
    const out = new Sink(this.#out, this.settings.separator);
    const open = async (name: string) => {
      try {
        return await openOperand(process, name === '/dev/stdin' ? '-' : name);
      } catch (error) {
        if (!(error instanceof FileError)) throw error;
        return null;
      }
    };
    return {
      out,
      lines: async (name) => {
        const input = await open(name);
        return input && new LineReader(input);
      },
      file: (name) => this.#files.get(name)?.sink ?? out,
      read: async (name) => (await open(name))?.readAll() ?? null,
      pause: () => process.compute(3_500),
      shell: async (command) => {
        await this.#flush();
        const { stdout, stderr } = await process.capture(['sh', '-c', command]);
        await process.stderr.write(stderr);
        return stdout;
      },
    };
  }
}

/** Edits a file: the new text becomes a new file in its place, as the real one does it. */
async function inPlace(
  process: Process,
  commands: readonly Command[],
  settings: Settings,
  name: string,
  given: ParsedArgs,
): Promise<{ status: number; stops: boolean }> {
  const as = process.credentials;
  const path = absolute(process, name);
  const follows = given.has('follow-symlinks');
  let inode: ReturnType<typeof stat>;
  try {
    inode = stat(process.machine, path, { as });
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    await complain(process, `can't read ${name}: ${error.text}`);
    return { status: 2, stops: false };
  }
  if (inode.kind !== 'file') {
    await complain(process, `couldn't edit ${name}: not a regular file`);
    return { status: 4, stops: false };
  }
  const parts: string[] = [];
  const target = new BufferedWriter({
    isTerminal: false,
    write: async (text) => {
      parts.push(text);
    },
  });
  const status = await new Stream(process, commands, settings, target).run([name]);
  const content = parts.join('');

  // The new text is written beside the old, so both need room.
  const room = spaceLeft(process.machine, path) ?? Number.POSITIVE_INFINITY;
  if (byteLength(content) > room) throw new ScriptError("couldn't flush <unknown>: No space left on device", 4);

  const { mode, uid, gid } = inode;
  const label = takesLabels(process.machine, path) ? labelOf(process.machine, path) : undefined;
  const suffix = given.value('in-place');
  try {
    process.transact((_, machine) => {
      const change = changing(process);
      const place = follows ? realPath(machine, path) : path;
      const file: RegularFile = {
        kind: 'file',
        content,
        mode,
        uid,
        gid,
        mtime: change.time,
        ...(label && { label }),
      };
      if (inode.kind === 'file') inheritProgram(file, inode, realPath(machine, path));
      if (suffix === undefined) replaceFile(machine, place, file, change);
      else {
        const backup = backupPath(path, suffix);
        if (lookup(machine, backup, { follow: false })) removeFile(machine, backup, change);
        rename(machine, place, backup, change);
        placeInode(machine, place, file, change);
      }
    });
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    const folder = path.slice(0, path.lastIndexOf('/') + 1);
    throw new ScriptError(
      `couldn't open temporary file ${name.includes('/') ? folder : './'}sedXXXXXX: ${error.text}`,
      4,
    );
  }
  return { status, stops: status !== 0 };
}

/** A built-in program stays what it is, and so does a placeholder, which has a size but no text. */
function inheritProgram(file: RegularFile, old: RegularFile, path: string): void {
  const { program, content, size } = old;
  if (file.content === contentOf(old, path) && content === '') {
    Object.assign(file, { content }, program !== undefined && { program }, size !== undefined && { size });
    return;
  }

  if (program !== undefined) file.program = portableKey(program, path);
  settleProgram(file, path, file.content);
}

/** `.bak` is put behind the name; in a suffix with `*` the name stands in its place. */
function backupPath(path: string, suffix: string): string {
  const at = path.lastIndexOf('/') + 1;
  const name = path.slice(at);
  const made = suffix.includes('*') ? suffix.replaceAll('*', name) : name + suffix;
  return made.includes('/') ? made : path.slice(0, at) + made;
}
