import { suppress } from '../../../kernel/expected-errors';
import { FileError, pathFrom } from '../../../machine/files';
import { logTo } from '../../../machine/log';
import type { Process } from '../../../shell/process';
import { storeFile } from '../../kit/store-file';
import { formatDate } from '../../system/coreutils/dates';
import type { Settings } from './settings';

/** An agent has failed. `usage`: the call itself is wrong. */
export class FenceError extends Error {
  constructor(
    message: string,
    readonly usage = false,
    readonly status = 1,
  ) {
    super(message);
  }
}

const PRIORITY = { DEBUG: 7, INFO: 6, WARNING: 4, ERROR: 3 } as const;

/**
 * What agents write to their error stream and to the journal. Before an agent has read its options, nothing is set up: what it
 * says then goes out plainly, and from there on everything appears twice.
 */
export class AgentLog {
  #plain = false;
  #ready = false;
  #file: string | undefined;
  quiet = false;
  verbose = false;

  constructor(
    private readonly process: Process,
    private readonly type: string,
  ) {}

  /** The options are read: lines have a time from now on, and the journal gets them too. */
  ready(settings: Settings): void {
    this.quiet = settings.has('quiet');
    this.verbose = settings.has('verbose') || Number(settings.get('verbose_level')) > 0;
    this.#ready = true;
  }

  /** `--debug-file`: appends all further lines to a file too. Throws FenceError. */
  copyTo(name: string): void {
    const path = pathFrom(this.process.cwd, name);
    try {
      this.#append(path, '');
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      throw new FenceError(`Failed: Unable to create file ${name}`, true);
    }
    this.#file = path;
  }

  #append(path: string, text: string): void {
    const { credentials: as, umask } = this.process;
    storeFile(this.process, path, text, { as, umask, append: true });
  }

  /** A file that can't be written any more, on a full disk for one, must not stop the fencing. */
  #copy(line: string): void {
    suppress(FileError, () => {
      if (this.#file !== undefined) this.#append(this.#file, `${line}\n`);
    });
  }

  /** Runs a command, and tells of it when verbose. `shown`: the command without its secrets. */
  async capture(argv: string[], shown: readonly string[] = argv) {
    await this.say('INFO', `Executing: ${shown.join(' ')}\n`);
    const result = await this.process.capture(argv);
    await this.say('DEBUG', `${result.status} ${result.stdout} ${result.stderr}\n`);
    return result;
  }

  /** `message`: without line end; agents leave an empty line behind most of what they say. */
  async say(level: keyof typeof PRIORITY, message: string): Promise<void> {
    const { process } = this;
    if (PRIORITY[level] > PRIORITY.WARNING && !this.verbose) return;
    if (!this.#ready) this.#plain = true;
    if (this.#plain) await process.stderr.write(`${level}:root:${message}\n`);
    if (!this.#ready) return;
    const { world } = process;
    const now = world.epoch + world.now;
    const clock = `${formatDate(process, now, '%Y-%m-%d %H:%M:%S')},${String(now % 1000).padStart(3, '0')}`;
    const line = `${clock} ${level}: ${message}`;
    process.transact((draft, machine) =>
      logTo(draft, machine, {
        identifier: this.type,
        priority: PRIORITY[level],
        message: line.trimEnd(),
        pid: process.pid,
      }),
    );
    this.#copy(line);
    if (!this.quiet) await process.stderr.write(`${line}\n`);
  }
}
