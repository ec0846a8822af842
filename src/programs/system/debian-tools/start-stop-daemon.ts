import { notSimulated } from '../../../kernel/support';
import { findUser } from '../../../machine/accounts';
import { executableOf } from '../../../machine/executables';
import { exists, normalizePath, readFileIfThere, removeFileIfThere } from '../../../machine/files';
import { processName } from '../../../machine/systemd/processes';
import { BoundInput, BoundOutput, boundProcess } from '../../../shell/bound';
import { NullFile } from '../../../shell/openfile';
import type { Process } from '../../../shell/process';
import { findSignal } from '../../../shell/signals';
import { refuse } from '../../kit/errors';
import { harmless, optionList, type ParsedArgs, refused } from '../../kit/options';
import { program, warn } from '../../kit/program';
import { storeFile } from '../../kit/store-file';
import { send } from '../processes/signals';

const NAME = 'start-stop-daemon';
const TRY = `Try '${NAME} --help' for more information.`;
const STATUS = { nothingDone: 1, failed: 2, usage: 3 } as const;

const HELP = `Usage: ${NAME} [<option>...] <command>

Commands: --start, --stop, --status
Which processes: --pid, --pidfile, --exec, --name, --user
Starting: --startas, --chdir, --background, --make-pidfile
Stopping: --signal, --retry, --remove-pidfile
Both: --oknodo, --quiet, --test
`;

const OPTIONS = optionList(
  '-S, --start',
  '-K, --stop',
  '-T, --status',
  '-H, --help',
  '--pid=PID',
  '-p, --pidfile=FILE',
  '-x, --exec=FILE',
  '-n, --name=NAME',
  '-u, --user=USER',
  '-a, --startas=FILE',
  '-d, --chdir=DIRECTORY',
  '-b, --background',
  '-m, --make-pidfile',
  '--remove-pidfile',
  '-s, --signal=SIGNAL',
  '-R, --retry=SCHEDULE',
  '-o, --oknodo',
  '-q, --quiet',
  '-t, --test',
  harmless('-v, --verbose'),
  refused('-c, --chuid=USER', '-g, --group=GROUP', '-r, --chroot=DIRECTORY', '-k, --umask=MASK', '--ppid=PID'),
);

const misuse = (message: string): never => refuse(`${NAME}: ${message}\n${TRY}`, STATUS.usage);

class Run {
  constructor(
    private readonly process: Process,
    private readonly given: ParsedArgs,
  ) {}

  get #pidFile(): string | undefined {
    const path = this.given.value('pidfile');
    return path && normalizePath(path, this.process.cwd);
  }

  /** NaN if the pid file is missing or has no number. */
  get #namedPid(): number | undefined {
    const path = this.#pidFile;
    const text = this.given.value('pid') ?? (path && (readFileIfThere(this.process.machine, path) ?? ''));
    return text === undefined ? undefined : Number.parseInt(text, 10);
  }

  /** What messages call the processes. */
  get #subject(): string {
    const { given } = this;
    const pid = given.value('pid');
    if (given.has('name') || given.has('exec')) return given.value('name') ?? given.value('exec') ?? '';
    if (pid !== undefined) return `process with pid ${pid}`;
    return given.has('pidfile')
      ? `process in pidfile '${given.value('pidfile')}'`
      : `process(es) owned by '${given.value('user')}'`;
  }

  #matching(): number[] {
    const { given } = this;
    const { machine } = this.process;
    const pid = this.#namedPid;
    const executable = given.value('exec')?.replace(/^(?=\/s?bin\/)/, '/usr');
    const user = given.value('user');
    const uid = user && findUser(machine, /^\d+$/.test(user) ? Number(user) : user)?.uid;

    return Object.values(machine.processes)
      .filter((record) => pid === undefined || record.pid === pid)
      .filter((record) => executable === undefined || executableOf(machine, record)?.path === executable)
      .filter((record) => !given.has('name') || processName(record) === given.value('name'))
      .filter((record) => user === undefined || record.uid === uid)
      .map((record) => record.pid);
  }

  async #say(line: string): Promise<void> {
    if (!this.given.has('quiet')) await this.process.stdout.write(`${line}\n`);
  }

  async #nothingDone(line: string): Promise<number> {
    await this.#say(line);
    return this.given.has('oknodo') ? 0 : STATUS.nothingDone;
  }

  /** The codes are those of an init script's `status`. */
  status(): number {
    if (this.#matching().length > 0) return 0;
    return this.#pidFile && exists(this.process.machine, this.#pidFile) ? 1 : 3;
  }

  async start(): Promise<number> {
    const { process, given } = this;
    const path = given.value('startas') ?? given.value('exec') ?? misuse('--start needs --exec or --startas');
    if (this.#matching().length > 0) return this.#nothingDone(`${given.value('exec') ?? 'process'} already running.`);

    const argv = [path, ...given.operands];
    if (given.has('test')) {
      await this.#say(`Would start ${argv.map((word) => `${word} `).join('')}.`);
      return 0;
    }

    const bound = boundProcess(process);
    const output = new BoundOutput(bound, new NullFile());
    const detached = { stdin: new BoundInput(bound, new NullFile()), stdout: output, stderr: output, tty: null };
    const cwd = given.value('chdir') ?? '/';
    const child = await process.spawn(argv, { cwd, ...(given.has('background') && detached) });

    if (given.has('make-pidfile') && this.#pidFile)
      storeFile(process, this.#pidFile, `${child.pid}\n`, { as: process.credentials });
    return given.has('background') ? 0 : child.wait();
  }

  /** Signals and waits in seconds, in the order of `--retry`. */
  #schedule(): (string | number)[] {
    const signal = this.given.value('signal') ?? 'TERM';
    const retry = this.given.value('retry');
    const items =
      retry === undefined ? [] : /^\d+$/.test(retry) ? [`-${signal}`, retry, 'KILL', retry] : retry.split('/');

    return (items.length > 0 ? items : [`-${signal}`]).map((item) => {
      if (/^\d+$/.test(item)) return Number(item);
      if (item === 'forever') refuse(`${NAME}: ${notSimulated("'forever' in a schedule")}`, STATUS.usage);

      return (
        findSignal(item.replace(/^-/, ''))?.name ??
        misuse(`invalid schedule item (must be [-]<signal-name>, -<signal-number>, <timeout> or 'forever'`)
      );
    });
  }

  async stop(): Promise<number> {
    const { process, given } = this;
    const schedule = this.#schedule();
    const pids = this.#matching();
    if (pids.length === 0) {
      await this.#reportStalePid();
      this.#removePidFile();
      return this.#nothingDone(`No ${this.#subject} found running; none killed.`);
    }
    if (given.has('test')) {
      for (const pid of pids)
        await this.#say(`Would send signal ${findSignal(String(schedule[0]))?.number} to ${pid}.`);
      return 0;
    }

    const left = () => pids.filter((pid) => process.machine.processes[pid]);
    for (const item of schedule) {
      if (typeof item === 'string') for (const pid of left()) send(process, pid, item);
      else await process.until(() => left().length === 0 || undefined, item * 1000);
    }

    if (given.has('retry') && left().length > 0) {
      await this.#say(`Program ${this.#subject}, ${left().length} process(es), refused to die.`);
      return STATUS.failed;
    }
    this.#removePidFile();
    return 0;
  }

  /** With nothing but a number to go by, the real tool tries to signal it. */
  async #reportStalePid(): Promise<void> {
    if (!this.#namedPid || ['exec', 'name', 'user'].some((name) => this.given.has(name))) return;

    await warn(this.process, `failed to kill ${this.#namedPid}: No such process`);
    await this.#say('1 pids were not killed');
  }

  #removePidFile(): void {
    const path = this.#pidFile;
    if (path && this.given.has('remove-pidfile'))
      this.process.transact((world, machine) => removeFileIfThere(machine, path, world.epoch + world.now));
  }
}

export const startStopDaemon = program(
  { options: OPTIONS, usage: `${TRY}\n`, status: STATUS.usage, answers: { help: HELP } },
  (process, given) => {
    const commands = (['start', 'stop', 'status'] as const).filter((name) => given.has(name));
    const command = commands[0] ?? misuse('need one of --start or --stop or --status');
    if (commands.length > 1) misuse('only one command can be specified');
    if (!(['exec', 'pid', 'pidfile', 'user', 'name'] as const).some((name) => given.has(name)))
      misuse('need at least one of --exec, --pid, --ppid, --pidfile, --user or --name');

    const executable = given.value('exec');
    if (executable !== undefined && !exists(process.machine, normalizePath(executable)))
      refuse(
        `${NAME}: unable to stat ${executable} (No such file or directory)`,
        command === 'status' ? 4 : STATUS.failed,
      );

    return new Run(process, given)[command]();
  },
);
