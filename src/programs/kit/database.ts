import { errorText, FileError, normalizePath, readFile, writeFile } from '../../machine/files';
import { killProcess } from '../../machine/units';
import { Stalled } from '../../servers/sql/fault';
import { DatabaseError } from '../../servers/sql/link';
import { StartFailure } from '../../servers/sql/server';
import { type Dialect, piecesOf } from '../../servers/sql/tokens';
import type { Process } from '../../shell/process';
import type { World } from '../../world/world';
import { askOnTerminal } from '../network/ssh/terminal';
import { askSecret } from '../system/accounts/passwords';
import { refuse } from './errors';

const RETRY_MS = 1000;

/**
 * A client's turn with its database server. It hangs while no answer comes, or for `patience` ms and then throws Stalled.
 * A refusal is thrown only after the transaction: what the server has logged, or its crash, must stay.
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
      if (!(error instanceof Stalled) || waited >= patience) throw error;
      await pause(process, RETRY_MS);
    }
  }
}

/** Work on files that is refused in the tool's own words where it fails. */
export function orRefuse<T>(work: () => T, complaint = (reason: string) => reason, status = 1): T {
  try {
    return work();
  } catch (error) {
    if (error instanceof FileError) refuse(complaint(errorText[error.code]), status);
    if (!(error instanceof StartFailure)) throw error;
    return refuse(complaint(error.message), status);
  }
}

export const readScript = (process: Process, path: string) =>
  readFile(process.machine, normalizePath(path, process.cwd), process.credentials);

/** A dump goes to its file, else to the standard output. */
export async function deliver(
  process: Process,
  text: string,
  path: string | undefined,
  complaint: (reason: string) => string,
): Promise<void> {
  if (path === undefined) return process.stdout.write(text);
  const options = { as: process.credentials, umask: process.umask, time: process.world.epoch + process.world.now };
  orRefuse(
    () => process.transact((_, machine) => void writeFile(machine, normalizePath(path, process.cwd), text, options)),
    complaint,
  );
}

/** Hands out a text line by line; null at its end. */
export function linesOf(text: string): () => Promise<string | null> {
  const lines = text.replace(/\n$/, '').split('\n').reverse();
  return async () => lines.pop() ?? null;
}

/** Gathers the lines that a client reads into statements. */
export class StatementBuffer {
  text = '';
  /** A quote or comment that goes on in the next line. */
  open = '';
  depth = 0;

  constructor(readonly dialect: Dialect) {}

  get isEmpty(): boolean {
    return this.text === '' && this.open === '';
  }

  /** Takes a line up to its first `;` or backslash, and gives the rest from there on. */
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

/** Asks on the terminal also while a script comes in on the standard input. */
export function askPassword(process: Process, prompt: string): Promise<string | null> {
  return process.tty ? askOnTerminal(process, prompt, false) : askSecret(process, prompt);
}

export function isGone(process: Process, pid: number, patience?: number): Promise<true | undefined> {
  return process.until((world) => (world.machines[process.machineName]?.processes[pid] ? undefined : true), patience);
}

/** Stays in the foreground for as long as a server runs, and hands it the signals that end it. */
export async function attend(process: Process, pid: number): Promise<void> {
  for (const signal of ['TERM', 'INT', 'QUIT'] as const)
    process.onSignal(signal, () => process.transact((world) => killProcess(world, process.machineName, pid, signal)));
  await isGone(process, pid);
}

const cancelled = new WeakSet<Process>();

/** Sleeps in steps, and gives up where ^C has come meanwhile. */
export async function pause(process: Process, ms: number): Promise<void> {
  for (let left = Math.ceil(ms); left > 0; left -= RETRY_MS) {
    await process.sleep(Math.min(left, RETRY_MS));
    if (cancelled.delete(process)) throw new Cancelled();
  }
}

class Cancelled extends Error {}

/** At a client's prompt ^C ends the statement that it waits for, with this complaint, and not the client. */
export async function cancellable<T>(process: Process, complaint: string, work: () => Promise<T>): Promise<T> {
  process.onSignal('INT', () => cancelled.add(process));
  try {
    return await work();
  } catch (error) {
    if (!(error instanceof Cancelled)) throw error;
    return refuse(complaint);
  } finally {
    process.onSignal('INT', null);
    cancelled.delete(process);
  }
}
