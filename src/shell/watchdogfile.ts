import type { Runtime } from '../kernel/runtime';
import { FileError } from '../machine/files';
import { kernelLog } from '../machine/log';
import { disarmWatchdog, feedWatchdog, HEARTBEAT_MS } from '../machine/watchdog';
import type { Machine } from '../world/machine';
import type { World } from '../world/world';
import type { BoundProcess } from './bound';
import { type Caller, OpenFile } from './openfile';

/** /dev/watchdog: opening arms it, writing feeds it, and closing stops it only after a `V`. */
export class WatchdogFile extends OpenFile {
  readonly #runtime: Runtime;
  readonly #machineName: string;
  readonly #boot: number;
  #expectsClose = false;

  /** Throws FileError. */
  constructor({ machine, running }: BoundProcess, path: string) {
    super(path);
    if (machine.sbd && !machine.sbd.withoutWatchdog) throw new FileError('EBUSY', path);
    this.#runtime = running.table.runtime;
    this.#machineName = machine.name;
    this.#boot = machine.boot;
  }

  #change(change: (world: World, machine: Machine) => void): void {
    this.#runtime.transact((world) => {
      const machine = world.machines[this.#machineName];
      // Processes are cleared away after their machine has gone down.
      if (machine?.boot === this.#boot && machine.power !== 'off' && machine.power !== 'crashed')
        change(world, machine);
    });
  }

  #feed(): void {
    this.#change((world, machine) => feedWatchdog(world, machine, HEARTBEAT_MS));
  }

  protected override opened(): void {
    this.#feed();
  }

  protected override closed(): void {
    if (this.#expectsClose) {
      this.#change(disarmWatchdog);
      return;
    }
    this.#change((world, { name }) => kernelLog(world, name, 'watchdog: watchdog0: watchdog did not stop!', 2));
    this.#feed();
  }

  async read(): Promise<string | null> {
    throw new FileError('EINVAL', this.name);
  }

  async write(_by: Caller, text: string): Promise<void> {
    this.#expectsClose = text.includes('V');
    this.#feed();
  }
}
