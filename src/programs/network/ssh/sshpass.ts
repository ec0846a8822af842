import manualPage from '../../../../content/man/commands/sshpass.txt?raw';
import { entryOf } from '../../../kernel/records';
import { FileError, pathFrom, readFile } from '../../../machine/files';
import { boundProcess } from '../../../shell/bound';
import type { ProcessGroup } from '../../../shell/group';
import { type Caller, OpenFile, Waiters } from '../../../shell/openfile';
import type { Child, Process, Program, Tty } from '../../../shell/process';
import type { TerminalTty } from '../../../shell/terminaltty';
import { exitWith } from '../../kit/errors';
import { helpFrom } from '../../kit/help';
import { letters } from '../../kit/options';
import { readCommandLine } from '../../kit/program';
import { reportMissing } from '../../system/shell/run';

/** Exit statuses of sshpass. */
const status = { invalid: 1, conflicting: 2, runtime: 3, wrongPassword: 5, unknownHost: 6 } as const;

/**
 * The terminal that sshpass puts before the program it runs: it shows nothing, answers the first password prompt, and
 * ends the program at a second one or at a question about the host's key.
 */
class PromptTerminal extends OpenFile {
  override readonly isTerminal = true;
  #answers: string[] = [];
  #prompted = false;
  #seen = '';
  /** Why the program was ended, as an exit status. */
  verdict: number | null = null;
  child: Child | null = null;

  constructor(
    private readonly password: string,
    private readonly prompt: string,
  ) {
    super('/dev/ptmx');
  }

  async read(by: Caller): Promise<string | null> {
    // The program is being ended: it waits here for that.
    if (this.verdict !== null) await by.wait(new Waiters());
    return this.#answers.shift() ?? null;
  }

  async write(_by: Caller, text: string): Promise<void> {
    this.#seen += text;
    if (this.#seen.includes('The authenticity of host ')) this.#end(status.unknownHost);
    else if (this.#seen.includes(this.prompt)) {
      this.#seen = '';
      if (this.#prompted) this.#end(status.wrongPassword);
      else this.#answers.push(`${this.password}\n`);
      this.#prompted = true;
    }
  }

  #end(verdict: number): void {
    this.verdict ??= verdict;
    this.child?.signal('TERM');
  }
}

/** The terminal as the program sees it. What runs on another machine still gets the real one. */
export class SshpassTty implements TerminalTty {
  readonly path: string;
  readonly file: PromptTerminal;
  foreground: ProcessGroup | null = null;
  readonly columns = 80;
  readonly rows = 24;

  constructor(
    file: PromptTerminal,
    /** The terminal sshpass itself was started on. */
    readonly outer: Tty | null,
  ) {
    this.file = file;
    this.path = '/dev/pts/9';
  }

  setEcho(): void {}
  setRaw(): void {}
  unread(): void {}
  named(): TerminalTty {
    return this;
  }
}

const USAGE = helpFrom(manualPage, 'Usage: sshpass [-f|-d|-p|-e] [-hV] command parameters');

const CONFLICT = 'Conflicting password source\n';

interface Request {
  source: 'stdin' | 'file' | 'argument' | 'environment';
  value: string;
  prompt: string;
  command: string[];
}

/** Runs a command and answers its password prompt. */
export const sshpass: Program = async (process) => {
  const request = await parse(process);
  if (typeof request === 'number') return request;
  if (request.command.length === 0) return exitWith(process, USAGE);
  const password = await readPassword(process, request);
  if (password === null) return status.runtime;
  const terminal = new PromptTerminal(password, request.prompt);
  const bound = boundProcess(process);
  const { machine, cwd, credentials } = process;
  const path = process.env.PATH ?? '/usr/local/bin:/usr/bin';
  const known = bound.running.table.resolve(request.command, { machine, path, cwd, as: credentials });
  if (known.kind === 'failed') {
    const prefix = 'SSHPASS: Failed to run command: ';
    if (known.status === 127)
      await reportMissing(process, request.command[0] ?? '', 'No such file or directory', prefix);
    else {
      const reason = known.message.endsWith('not simulated') ? known.message : 'Permission denied';
      await process.stderr.write(`${prefix}${reason}\n`);
    }
    return status.runtime;
  }
  const child = await process.spawn(request.command, { tty: new SshpassTty(terminal, bound.running.tty) });
  terminal.child = child;
  const result = await child.wait();
  return terminal.verdict ?? result;
};

const SOURCES: Readonly<Record<string, Request['source']>> = {
  f: 'file',
  d: 'stdin',
  p: 'argument',
  e: 'environment',
};

async function parse(process: Process): Promise<Request | number> {
  const given = await readCommandLine(process, {
    options: letters('f:d:p:P:ehVv'),
    order: 'first',
    answers: { h: USAGE, V: 'sshpass 1.09\n' },
  });
  if (typeof given === 'number') {
    if (given !== 0) await process.stdout.write(USAGE);
    return given === 0 ? 0 : status.invalid;
  }
  const request: Request = {
    source: 'stdin',
    value: '',
    prompt: given.value('P') ?? 'assword',
    command: given.operands,
  };
  for (const { key, value } of given.given) {
    const source = entryOf(SOURCES, key);
    if (source === undefined) continue;
    if (request.source !== 'stdin') {
      await process.stderr.write(CONFLICT);
      return status.conflicting;
    }
    request.source = source;
    request.value = value ?? '';
  }
  return request;
}

async function readPassword(process: Process, request: Request): Promise<string | null> {
  if (request.source === 'argument') return request.value;
  if (request.source === 'stdin') return (await process.stdin.readLine()) ?? '';
  if (request.source === 'environment') {
    const password = process.env.SSHPASS;
    if (password !== undefined) return password;
    await process.stderr.write('SSHPASS: -e option given but "SSHPASS" environment variable not set\n');
    return null;
  }
  const path = pathFrom(process.cwd, request.value);
  try {
    return readFile(process.machine, path, process.credentials).split('\n')[0] ?? '';
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    await process.stderr.write(`SSHPASS: Failed to open password file "${request.value}": ${error.text}\n`);
    return null;
  }
}
