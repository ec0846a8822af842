import { entryOf } from '../kernel/records';
import type { Machine } from '../world/machine';
import type { Millis } from '../world/time';
import { bash } from './bash/main';
import { accountCredentials, findAccount, loginEnvironment } from './login';
import type { Resumption } from './resumption';
import type { RunningProcess } from './running';
import { afterBoot } from './sulogin';
import type { ProcessTable } from './table';
import { DeviceTty, type Offer, TerminalDevice } from './tty';
import { isLive, resumptionOf } from './watchers';

/**
 * What the foreground of a terminal does; it decides how the clock runs.
 *
 * - `prompt`: waits for the user.
 * - `work`: a command runs, or waits for simulated time or for the cluster.
 * - `realtime`: a program whose pace is its point (`ping`, `watch`, `journalctl -f`).
 * - `closed`: the shell has ended.
 */
export type TerminalSessionState = 'prompt' | 'work' | 'realtime' | 'closed';

/** Who waits for keys: the line editor of the login shell, anything else, or nobody. */
export type TerminalReader = 'shell' | 'program' | null;

export interface TerminalOptions {
  readonly machine: string;
  /** Account that is logged in (default root). */
  readonly user?: string;
  readonly columns: number;
  readonly rows: number;
  readonly resumption?: Resumption;
  /** Characters for the screen. */
  output(data: string): void;
  /** Something for a note beside the terminal. */
  offer?(offer: Offer): void;
}

/** A login shell on a terminal of its own: what one terminal of the page is. */
export class TerminalSession {
  readonly machine: string;
  readonly device: TerminalDevice;
  readonly #table: ProcessTable;
  readonly #shell: RunningProcess | null;
  readonly #line: string;

  constructor(table: ProcessTable, options: TerminalOptions) {
    this.#table = table;
    this.machine = options.machine;
    this.device = new TerminalDevice(options.columns, options.rows, {
      output: (text) => options.output(text),
      offer: (offer) => options.offer?.(offer),
    });
    const machine = table.runtime.world.machines[options.machine];
    if (!machine || machine.blank || !isUp(machine)) {
      this.#shell = null;
      this.#line = '';
      return;
    }
    const terminal = table.allocateTerminal(options.machine);
    this.#line = terminal.path.replace('/dev/', '');
    const user = options.user ?? 'root';
    this.#shell = this.#login(machine, user, terminal.path);
    this.#shell.resumption = options.resumption;
    this.#shell.atEnd.push(terminal.free, () => this.#logOut());
  }

  #login(machine: Machine, user: string, path: string): RunningProcess {
    const account = findAccount(machine, user);
    if (!account) throw new Error(`machine ${machine.name} has no user ${user}`);
    const tty = new DeviceTty(this.device, path);
    const shell = this.#table.start(['-bash'], afterBoot(bash), {
      machine: machine.name,
      credentials: accountCredentials(machine, account),
      env: loginEnvironment(account, 'xterm-256color'),
      cwd: entryOf(machine.root.entries, account.home.split('/')[1] ?? '') ? account.home : '/',
      stdin: this.device.file,
      stdout: this.device.file,
      stderr: this.device.file,
      tty,
    });
    this.device.foreground = shell.group;
    this.#table.runtime.transact((world) => {
      world.machines[machine.name]?.logins.push({ user, line: this.#line, from: '', since: world.now, until: null });
    });
    return shell;
  }

  #logOut(): void {
    const machine = this.#table.runtime.world.machines[this.machine];
    const isMine = (login: { line: string; until: number | null }) => login.line === this.#line && login.until === null;
    if (!machine?.logins.some(isMine)) return;
    this.#table.runtime.transact((world) => {
      for (const login of world.machines[this.machine]?.logins ?? []) if (isMine(login)) login.until = world.now;
    });
  }

  get state(): TerminalSessionState {
    const shell = this.#shell;
    if (!shell || shell.status !== null || shell.ending) return 'closed';
    if (this.device.waiting > 0) return 'prompt';
    return this.#foreground().some(isLive) ? 'realtime' : 'work';
  }

  get reader(): TerminalReader {
    const { waiting, raw, foreground } = this.device;
    if (waiting === 0) return null;

    return raw && foreground === this.#shell?.group ? 'shell' : 'program';
  }

  /** The command line that runs in the foreground, else ''. */
  get command(): string {
    if (this.state === 'prompt' || this.state === 'closed') return '';
    const processes = this.#foreground();
    return processes.map((process) => process.argv.join(' ')).join(' | ');
  }

  /** The program that the shell started for the foreground job, and when. Undefined while only builtins run. */
  get job(): { program: string; startedAt: Millis } | undefined {
    const [leader] = this.#foreground();
    const record = leader?.machine?.processes[leader.pid];
    return record && { program: (leader.argv[0] ?? '').replace(/^.*\//, ''), startedAt: record.startedAt };
  }

  /** Since when the foreground job, or something that it started, has been waiting for blocked I/O. */
  get blockedSince(): Millis | undefined {
    const isOfJob = (process: RunningProcess | null): boolean =>
      process !== null && (process.group === this.device.foreground || isOfJob(process.parent));
    const { now } = this.#table.runtime.world;
    for (const process of this.#table.processes)
      if (process.blocked && process.blocked.until >= now && isOfJob(process)) return process.blocked.since;
    return undefined;
  }

  /** The innermost interactive shell: after `su` or `ssh`, the one that they started. */
  get shell(): RunningProcess | undefined {
    return [...this.#table.processes].findLast(
      ({ onHangUp, tty, stopped, ending }) =>
        onHangUp && !stopped && !ending && tty instanceof DeviceTty && tty.device === this.device,
    );
  }

  /** What a terminal in another world would need to go on from here. */
  get resumption(): Resumption | undefined {
    const shell = this.#shell;
    return shell ? (shell.resumption ?? resumptionOf(shell, this.#foreground())) : undefined;
  }

  #foreground(): RunningProcess[] {
    const group = this.device.foreground;
    return [...this.#table.processes].filter((process) => process.group === group && process !== this.#shell);
  }

  /** Keys as a terminal sends them. */
  input(data: string): void {
    if (this.state !== 'closed') this.device.input(data);
  }

  resize(columns: number, rows: number): void {
    this.device.resize(columns, rows);
  }

  /** While paused, writes of programs block: the screen can't keep up. */
  pauseOutput(paused: boolean): void {
    this.device.pause(paused);
  }

  /** The window is closed: everything that runs on the terminal gets a hangup. */
  close(): void {
    this.device.hangUp();
    for (const process of this.#table.processes) {
      if (process.tty instanceof DeviceTty && process.tty.device === this.device && process !== this.#shell) {
        process.signal('HUP');
        process.signal('CONT');
      }
    }
    // A shell at its prompt notices the end of input and saves its history; one that works is killed.
    if (this.#shell && this.device.waiting === 0) this.#shell.terminate(129);
  }
}

/** Whether somebody can log in. */
function isUp(machine: Machine): boolean {
  return machine.power === 'running' || machine.power === 'booting' || machine.power === 'stopping';
}
