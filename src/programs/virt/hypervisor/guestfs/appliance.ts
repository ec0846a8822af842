import { randomWord, seedRandom } from '../../../../kernel/random';
import { Runtime } from '../../../../kernel/runtime';
import { hypervisorOf } from '../../../../machine/domain';
import { readFileIfThere, writeFile } from '../../../../machine/files';
import { emptyMachine } from '../../../../machine/image';
import { systemOf } from '../../../../machine/system';
import { BoundProcess } from '../../../../shell/bound';
import { type CommandResult, runCommand } from '../../../../shell/command';
import type { Process } from '../../../../shell/process';
import { ProcessTable } from '../../../../shell/table';
import type { System } from '../../../../world/image';
import type { Machine } from '../../../../world/machine';
import { onFiles } from '../libvirt/errors';

/** A command that takes longer hangs. Nobody can interrupt it: the world outside stands still while it runs. */
const LIMIT_MS = 300_000;
const RESOLVER = '/etc/resolv.conf';

/**
 * Where libguestfs runs commands on a system without booting it: a machine in a world of its own, with the system's files and its
 * caller's way into the network. Nothing of it is left when the caller is interrupted.
 */
export class Appliance {
  readonly #process: Process;
  readonly #table: ProcessTable;
  readonly #resolver: string;

  constructor(process: Process, system: System) {
    const table = process instanceof BoundProcess && process.running.table;
    if (!(table instanceof ProcessTable)) throw new Error('an appliance needs the programs of a simulation');
    const random = seedRandom(process.transact(randomWord));
    const {
      world,
      machine: { name, kind, network },
    } = process;
    const machine: Machine = {
      ...emptyMachine({ name, kind, time: world.epoch + world.now }),
      ...system,
      power: 'running',
      network: { ...network, sockets: [] },
    };
    // A node reaches the mirrors through the host.
    const gateway = hypervisorOf(world) ?? machine;
    const kernel = table.runtime.kernel.fork({
      ...world,
      random,
      queue: [],
      machines: { [gateway.name]: gateway, [name]: machine },
    });
    this.#process = process;
    this.#table = new ProcessTable(new Runtime(kernel), table.programs);
    this.#resolver = readFileIfThere(machine, RESOLVER) ?? '';
    this.#resolveBy(readFileIfThere(process.machine, RESOLVER) ?? '');
  }

  /** Runs a command line as root; the caller waits as long as it has taken. */
  async run(command: string, stdin = ''): Promise<CommandResult> {
    const { runtime } = this.#table;
    const began = runtime.world.now;
    const result = await runCommand(this.#table, {
      machine: this.#process.machineName,
      command,
      stdin,
      cwd: '/',
      env: { SYSTEMD_OFFLINE: '1' },
      limit: LIMIT_MS,
    });
    await this.#process.sleep(runtime.world.now - began);
    return result;
  }

  /** The system as it has become. */
  close(): System {
    this.#resolveBy(this.#resolver);
    return systemOf(this.#table.runtime.world.machines[this.#process.machineName] as Machine);
  }

  #resolveBy(text: string): void {
    this.#table.runtime.transact((world) => {
      const machine = world.machines[this.#process.machineName] as Machine;
      onFiles(RESOLVER, () => writeFile(machine, RESOLVER, text, { time: world.epoch + world.now }));
    });
  }
}
