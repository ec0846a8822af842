import { normalizePath } from '../../../machine/files';
import type { Process } from '../../../shell/process';
import { findDevice } from '../../../storage/devices';
import type { Config } from '../../../storage/lvm/config';
import type { Host } from '../../../storage/lvm/metadata';
import { type Scan, type Scanned, scan } from '../../../storage/lvm/scan';
import type { Machine } from '../../../world/machine';
import type { World } from '../../../world/world';
import type { ParsedArgs } from '../../kit/options';

export const FAILED = 5;

/** Ends the work on one volume, or the command. Its lines go to the error stream. */
export class LvmError extends Error {
  override readonly name = 'LvmError';
  readonly lines: readonly string[];

  constructor(...lines: string[]) {
    super(lines.join('\n'));
    this.lines = lines;
  }
}

export const unescapeColons = (path: string): string => path.replaceAll('\\:', ':');

/** Abandons a transaction, and carries its result out. */
class Rehearsal extends Error {
  constructor(readonly result: unknown) {
    super('test mode');
  }
}

/** One run of an LVM command. What it prints is kept until it asks or ends, so that nothing comes between its reading and writing. */
export class Session implements Host {
  status = 0;
  readonly #pending: ['stdout' | 'stderr', string][] = [];
  readonly #warned = new Set<string>();

  constructor(
    readonly process: Process,
    readonly command: string,
    readonly given: ParsedArgs,
    readonly config: Config,
  ) {}

  get world(): World {
    return this.process.world;
  }

  get machine(): Machine {
    return this.process.machine;
  }

  get isTest(): boolean {
    return this.given.has('test') || this.config.isOn('global/test');
  }

  /** Unix ms. */
  get time(): number {
    return this.world.epoch + this.world.now;
  }

  /** What was asked for: a report. */
  print(...lines: string[]): void {
    for (const line of lines) this.#pending.push(['stdout', `  ${line}\n`]);
  }

  /** What was done. */
  say(...lines: string[]): void {
    if (this.given.count('quiet') < 2) this.print(...lines);
  }

  warn(...lines: string[]): void {
    for (const line of lines) this.#pending.push(['stderr', `  ${line}\n`]);
  }

  warnOnce(...lines: string[]): void {
    if (!this.#warned.has(lines.join())) this.warn(...lines);
    this.#warned.add(lines.join());
  }

  /** The command goes on, and fails in the end. */
  fail(...lines: string[]): void {
    this.warn(...lines);
    this.status = FAILED;
  }

  /** Does a piece of work for each; a refusal of one doesn't stop the others. */
  async each<T>(items: Iterable<T>, work: (item: T) => unknown): Promise<void> {
    for (const item of items) {
      try {
        await work(item);
      } catch (error) {
        if (!(error instanceof LvmError)) throw error;
        this.fail(...error.lines);
      }
    }
  }

  async flush(): Promise<void> {
    for (const [stream, text] of this.#pending.splice(0)) await this.process[stream].write(text);
  }

  /** Asks, unless `--yes` has answered. Anything but a yes is a refusal with these lines. */
  async confirm(question: string, ...refusal: string[]): Promise<void> {
    if (!(await this.ask(question))) throw new LvmError(...refusal);
  }

  async ask(question: string): Promise<boolean> {
    const { stdin, stderr } = this.process;
    while (!this.given.has('yes')) {
      await this.flush();
      await stderr.write(`${question} [y/n]: `);
      const answer = (await stdin.readLine())?.trim();
      if (answer === undefined) await stderr.write('[n]\n');
      if (answer === undefined || /^no?$/i.test(answer)) return false;
      if (/^y(es?)?$/i.test(answer)) return true;
      this.warn(`WARNING: Invalid input '${answer}'.`);
    }
    return true;
  }

  /** An option that takes `y` or `n`. */
  flag(key: string): boolean | undefined {
    return this.given.has(key) ? this.given.value(key) === 'y' : undefined;
  }

  /** In test mode the change is tried, and its transaction abandoned. */
  change<T>(change: (host: Host) => T): T {
    const { process, config } = this;
    if (!this.isTest) return process.transact((world, machine) => change({ world, machine, config }));
    try {
      return process.transact((world, machine) => {
        throw new Rehearsal(change({ world, machine, config }));
      });
    } catch (error) {
      if (error instanceof Rehearsal) return error.result as T;
      throw error;
    }
  }

  scan(unlisted = false): Scan {
    return scan(this, this.config, unlisted);
  }

  /** The device that a path leads to, as a scan has found it. */
  deviceAt(path: string, { devices } = this.scan()): Scanned | undefined {
    const name = findDevice(this.machine, normalizePath(unescapeColons(path), this.process.cwd))?.name;
    return devices.find(({ device }) => device.name === name);
  }
}
