import { errorText, FileError, normalizePath, readFile } from '../../machine/files';
import { killProcess } from '../../machine/units';
import { StalledError } from '../../servers/sql/errors';
import { DatabaseError } from '../../servers/sql/link';
import { ServerStartError } from '../../servers/sql/server';
import { type Dialect, piecesOf } from '../../servers/sql/tokens';
import type { Process } from '../../shell/process';
import type { World } from '../../world/world';
import { askOnTerminal } from '../network/ssh/terminal';
import { askSecret } from '../system/accounts/passwords';
import { refuse } from './errors';
import { storeFile } from './store-file';

const RETRY_MS = 1000;

/**
 * Runs one client request against a database server, in a transaction. While the server does not answer, it retries
 * every second; after `patience` ms (default: never) it throws `StalledError`.
 *
 * A `DatabaseError` is thrown only after the transaction has committed, so that the server's log entries or crash are
 * kept.
 */
export async function exchange<T>(
  process: Process,
  work: (world: World) => T,
  patience = Number.POSITIVE_INFINITY,
): Promise<T> {
  const answer = (world: World) => {
    try {
      return work(world);
    } catch (error) {
      if (error instanceof DatabaseError) return error;
      throw error;
    }
  };
  for (let waited = 0; ; waited += RETRY_MS) {
    try {
      const outcome = process.transact(answer);
      if (!(outcome instanceof DatabaseError)) return outcome;
      await pause(process, Math.min(outcome.after, patience));
      throw outcome;
    } catch (error) {
      if (!(error instanceof StalledError) || waited >= patience) throw error;
      process.noteBlocked(RETRY_MS, 'S');
      await pause(process, RETRY_MS);
    }
  }
}

/** Runs `work`, turning a file error or a failed server start into a `CommandError` worded by `complaint`. */
export function orRefuse<T>(work: () => T, complaint = (reason: string) => reason, status = 1): T {
  try {
    return work();
  } catch (error) {
    if (error instanceof FileError) refuse(complaint(errorText[error.code]), status);
    if (!(error instanceof ServerStartError)) throw error;
    return refuse(complaint(error.message), status);
  }
}

export const readScript = (process: Process, path: string) =>
  readFile(process.machine, normalizePath(path, process.cwd), process.credentials);

/** Writes a dump to `path`, or to standard output if there is none. Throws `CommandError` if the write fails. */
export async function writeDump(
  process: Process,
  text: string,
  path: string | undefined,
  complaint: (reason: string) => string,
): Promise<void> {
  if (path === undefined) return process.stdout.write(text);
  const options = { as: process.credentials, umask: process.umask, time: process.world.epoch + process.world.now };
  orRefuse(() => storeFile(process, normalizePath(path, process.cwd), text, options), complaint);
}

/** Returns a function that yields the text's lines one by one, and then null. */
export function linesOf(text: string): () => Promise<string | null> {
  const lines = text.replace(/\n$/, '').split('\n').reverse();
  return async () => lines.pop() ?? null;
}

/** Collects a client's input lines into SQL statements. */
export class StatementBuffer {
  text = '';
  /** An unterminated quote or comment that continues on the next line. */
  open = '';
  depth = 0;

  constructor(readonly dialect: Dialect) {}

  get isEmpty(): boolean {
    return this.text === '' && this.open === '';
  }

  /** Consumes a line up to its first statement-ending `;` or backslash, and returns the rest from that character on. */
  feed(line: string): string {
    const input = `${this.open}${line}\n`;
    this.open = '';
    for (const { kind, text, at } of piecesOf(input, this.dialect)) {
      if (text === '\\' || (text === ';' && (this.depth <= 0 || this.dialect === 'mysql'))) return input.slice(at, -1);
      this.depth += Number(text === '(') - Number(text === ')');
      if (kind === 'open') this.open = text;
      else if (kind !== 'blank' || this.text !== '') this.text += text;
    }
    return '';
  }

  take(): string {
    const statement = (this.text + this.open).trim();
    [this.text, this.open, this.depth] = ['', '', 0];
    return statement;
  }
}

/** Prompts for a password on the terminal, even if standard input is a script. */
export function askPassword(process: Process, prompt: string): Promise<string | null> {
  return process.tty ? askOnTerminal(process, prompt, false) : askSecret(process, prompt);
}

export function waitForExit(process: Process, pid: number, patience?: number): Promise<true | undefined> {
  return process.until((world) => (world.machines[process.machineName]?.processes[pid] ? undefined : true), patience);
}

/** Blocks while the server process runs, and forwards TERM, INT and QUIT to it. */
export async function waitInForeground(process: Process, pid: number): Promise<void> {
  for (const signal of ['TERM', 'INT', 'QUIT'] as const)
    process.onSignal(signal, () => process.transact((world) => killProcess(world, process.machineName, pid, signal)));
  await waitForExit(process, pid);
}

const cancelled = new WeakSet<Process>();

/** Sleeps for `ms`. Inside `cancellable`, ^C interrupts it within a second. */
export async function pause(process: Process, ms: number): Promise<void> {
  for (let left = Math.ceil(ms); left > 0; left -= RETRY_MS) {
    await process.sleep(Math.min(left, RETRY_MS));
    if (cancelled.delete(process)) throw new CancelledError();
  }
}

class CancelledError extends Error {}

/**
 * Runs `work` so that ^C cancels the statement instead of the client. It then throws `CommandError` with `complaint`.
 */
export async function cancellable<T>(process: Process, complaint: string, work: () => Promise<T>): Promise<T> {
  process.onSignal('INT', () => cancelled.add(process));
  try {
    return await work();
  } catch (error) {
    if (!(error instanceof CancelledError)) throw error;
    return refuse(complaint);
  } finally {
    process.onSignal('INT', null);
    cancelled.delete(process);
  }
}
