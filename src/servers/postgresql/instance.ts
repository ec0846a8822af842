import { cancelEvent, isPending, schedule } from '../../kernel/events';
import { plain } from '../../kernel/plain';
import { entryOf } from '../../kernel/records';
import { commandName } from '../../machine/command-name';
import { logTo } from '../../machine/log';
import { processesOf } from '../../machine/process-records';
import { addProcess } from '../../machine/systemd/processes';
import { killProcess } from '../../machine/units';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { DiskLostError, SqlError, StalledError } from '../sql/errors';
import { clockOf } from '../sql/functions';
import { appendLog, type Server, serverIn } from '../sql/server';
import { type Changes, Store } from '../sql/store';
import { CONTROL_FILE, type Control, encode, NEW_CONTROL, readControl } from './control';
import { daemonPartOf, type Postmaster } from './postmaster';
import { amountOf, DEFAULTS } from './settings';

declare module '../../kernel/events' {
  interface EventMap {
    /** A server may have something to send, replay, archive or give up on. */
    'postgres.wake': Record<string, never>;
  }
}

type Timer = 'work' | 'disk' | 'reconnect' | 'delivery' | 'replay' | 'trigger' | 'archive' | `timeout-${number}`;

const DISK_RETRY_MS = 1000;

export function storeOf(
  world: World,
  machine: Machine,
  { datadir, owner }: Pick<Server, 'datadir' | 'owner'>,
  changes?: Changes,
): Store {
  return new Store(world, machine, datadir, owner, '.rel', changes);
}

/** Writes to the log file, else to the journal; gives what has gone to neither. */
export function report(
  world: World,
  machine: Machine,
  server: Pick<Server, 'pid' | 'log' | 'owner'>,
  text: string,
): string {
  const { pid } = server;
  const clock = clockOf(world, machine);
  const lines = text.replace(/^(?=[A-Z]+: )/gm, `${clock.text}.${clock.millis} ${clock.zone} [${pid}] `);
  const { command = '', unit } = machine.processes[pid] ?? {};
  if (appendLog(world, machine, server, `${lines}\n`)) return '';
  if (!unit) return `${lines}\n`;
  for (const message of lines.split('\n'))
    logTo(world, machine, { identifier: commandName(command), pid, unit, message });
  return '';
}

/** A running server, for the time of one transaction of the kernel. */
export class Instance {
  readonly store: Store;
  /** What it has logged without a log file or a journal. */
  output = '';
  #server: Postmaster;

  constructor(
    readonly world: World,
    readonly machine: Machine,
    server: Postmaster,
  ) {
    this.#server = server;
    this.store = storeOf(world, machine, server);
  }

  get isRunning(): boolean {
    return !!this.machine.processes[this.#server.pid]?.daemon;
  }

  /** Up to date even if another Instance has changed it. */
  get server(): Postmaster {
    const daemon = plain(this.machine.processes[this.#server.pid]?.daemon);
    if (daemon?.memory) this.#server = serverIn(daemon) as Postmaster;
    return this.#server;
  }

  /** Leaves the world alone if nothing differs, so that an idle cluster's monitors can still be skipped. */
  update(change: Partial<Postmaster>): void {
    const { server } = this;
    const record = this.machine.processes[server.pid];
    const fields = Object.keys(change) as (keyof Postmaster)[];
    if (record?.daemon && fields.some((field) => JSON.stringify(change[field]) !== JSON.stringify(server[field])))
      record.daemon = daemonPartOf({ ...server, ...change });
  }

  get control(): Control {
    return readControl(this.machine, this.store.root) ?? { ...NEW_CONTROL, state: 'in production' };
  }

  updateControl(change: Partial<Control>): void {
    this.store.write(CONTROL_FILE, encode({ ...this.control, ...change }));
  }

  setting(name: string): string {
    return entryOf(this.server.settings, name) ?? entryOf(DEFAULTS, name) ?? '';
  }

  amount(name: string): number {
    return amountOf(name, this.setting(name)) || 0;
  }

  log(text: string): void {
    this.output += report(this.world, this.machine, this.server, text);
  }

  /** Does nothing if the timer already runs. */
  startTimer(timer: Timer, delay: number): void {
    const options = { key: this.#key(timer), machine: this.machine.name };
    if (!this.hasTimer(timer)) schedule(this.world, Math.max(1, Math.ceil(delay)), 'postgres.wake', {}, options);
  }

  stopTimer(timer: Timer): void {
    cancelEvent(this.world, this.#key(timer));
  }

  hasTimer(timer: Timer): boolean {
    return isPending(this.world, this.#key(timer));
  }

  #key(timer: Timer): string {
    return `postgres.${timer}/${this.machine.name}/${this.#server.pid}`;
  }

  wake(): void {
    this.startTimer('work', 1);
  }

  #command(title: string): string {
    const cluster = this.setting('cluster_name');
    return `postgres: ${cluster && `${cluster}: `}${title}`;
  }

  startWorker(title: string): number {
    const { pid, owner } = this.server;
    const unit = this.machine.processes[pid]?.unit ?? null;
    return addProcess(this.world, this.machine, { command: this.#command(title), unit, ppid: pid, uid: owner.uid });
  }

  /** The process id of the worker whose title starts like this; 0 if there is none. */
  findWorker(title: string): number {
    const start = this.#command(title);
    const processes = processesOf(this.machine);
    return processes.find(({ ppid, command }) => ppid === this.#server.pid && command.startsWith(start))?.pid ?? 0;
  }

  retitle(pid: number, title: string): void {
    const worker = this.machine.processes[pid];
    if (worker) worker.command = this.#command(title);
  }

  /** Runs work that has no client to report to. A disk that hangs postpones it, and one that fails ends the server. */
  inBackground(work: () => void): void {
    if (!this.isRunning) return;
    const failure = diskFailureOf(this.store, work);
    if (failure instanceof StalledError) this.startTimer('disk', DISK_RETRY_MS);
    else if (failure) {
      const isFull = failure instanceof SqlError && (failure.kind === 'full' || failure.kind === 'no-space');
      this.log(`PANIC:  could not write to log file: ${isFull ? 'No space left on device' : 'Input/output error'}`);
      killProcess(this.world, this.machine.name, this.#server.pid, 'ABRT');
    }
  }
}

/** Runs work on a data directory, and returns the error if the disk fails it. */
export function diskFailureOf(store: Store, work: () => void): Error | undefined {
  try {
    store.check();
    work();
    return undefined;
  } catch (error) {
    if (error instanceof StalledError || error instanceof DiskLostError || error instanceof SqlError) return error;
    throw error;
  }
}
