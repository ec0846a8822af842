import { recover } from '../../../kernel/expected-errors';
import { notSimulated } from '../../../kernel/support';
import { FileError, listDirectory, pathFrom, peekInode, readFileIfThere } from '../../../machine/files';
import { reset } from '../../../machine/power';
import { noticeNotSimulated } from '../../../machine/support-notice';
import type { Process } from '../../../shell/process';
import type { Machine } from '../../../world/machine';
import type { Millis } from '../../../world/time';
import { refuse } from '../../kit/errors';
import { harmless, optionList, refused, unsimulated } from '../../kit/options';
import { program } from '../../kit/program';
import { type Config, parseConfig } from './config';

/** The exit statuses to which watchdog(8) gives a meaning. */
const STATUS = { undecided: 245, timedOut: 247, reset: 254, reboot: 255 } as const;
const KILLED_BY_TIMEOUT = 124;

class TestScript {
  #failure: { readonly since: Millis; repairs: number } | undefined;

  constructor(
    readonly process: Process,
    readonly config: Config,
    readonly path: string,
  ) {}

  /** Returns the error for which the machine must reboot, or 0. */
  async check(): Promise<number> {
    const status = await this.#call('test');
    if (status === 0) this.#failure = undefined;
    if (status === 0 || status === STATUS.undecided) return 0;
    if (status === STATUS.reset || status === STATUS.reboot) return status;

    const { now } = this.process.world;
    const { timeouts, repairMaximum } = this.config;
    this.#failure ??= { since: now, repairs: 0 };
    if (now - this.#failure.since < timeouts.retry * 1000) return 0;

    this.#failure.repairs++;
    return repairMaximum > 0 && this.#failure.repairs > repairMaximum ? status : this.#call('repair', String(status));
  }

  async #call(mode: 'test' | 'repair', ...rest: string[]): Promise<number> {
    const { process, config, path } = this;
    const { status } = await process.capture(['timeout', String(config.timeouts[mode]), path, mode, ...rest]);
    const result = status === KILLED_BY_TIMEOUT ? STATUS.timedOut : status;
    if (result !== 0) await process.stderr.write(`${mode} binary ${path} returned ${result}\n`);
    return result;
  }
}

function executablesIn(machine: Machine, directory: string): string[] {
  const names = recover(FileError, [], () => listDirectory(machine, directory));
  return names
    .map((name) => `${directory}/${name}`)
    .filter((path) => {
      const inode = peekInode(machine, path);
      return inode?.kind === 'file' && (inode.mode & 0o111) !== 0;
    });
}

/** The daemon doesn't go through systemd, so the cluster isn't stopped first. */
async function reboot(process: Process, error: number): Promise<number> {
  await process.stderr.write(`shutting down the system because of error ${error}\n`);
  if (error !== STATUS.reset) await process.capture(['timeout', '5', 'sync']);
  process.transact((world, { name }) => reset(world, name));
  return error;
}

/** watchdog: runs the scripts of its test directory, and reboots the machine when one keeps failing. */
export const watchdog = program(
  {
    options: optionList(
      '-F, --foreground',
      '-c, --config-file=FILE',
      '-q, --no-action',
      harmless('-f, --force'),
      unsimulated('-v, --verbose', '-s, --sync'),
      refused('-b, --softboot', '-X, --loop-exit=COUNT'),
    ),
  },
  async (process, given) => {
    if (!given.has('foreground') || process.credentials.uid !== 0)
      refuse(`watchdog: ${notSimulated('running in the background or as a user', 'systemctl start watchdog')}`);

    const path = pathFrom(process.cwd, given.value('config-file') ?? '/etc/watchdog.conf');
    const config = parseConfig(
      readFileIfThere(process.machine, path) ?? refuse(`watchdog: can't open config file "${path}"`),
    );
    for (const key of config.unsimulated)
      process.transact((world, { name }) => noticeNotSimulated(world, name, `${key} in ${path}`));

    // A script that is added later needs a restart.
    const scripts = executablesIn(process.machine, config.directory).map(
      (each) => new TestScript(process, config, each),
    );
    for (;;) {
      for (const script of scripts) {
        const error = await script.check();
        if (error !== 0 && !given.has('no-action')) return reboot(process, error);
      }
      await process.sleep(config.interval * 1000);
    }
  },
);
