import type { Patches } from 'mutative';
import { Kernel } from '../kernel/kernel';
import { Runtime } from '../kernel/runtime';
import { UnitRunner } from '../programs/system/systemd/runner';
import { type CommandResult, runCommand } from '../shell/command';
import type { CompletionTable } from '../shell/completion';
import type { ProgramTable } from '../shell/process';
import { ProcessTable } from '../shell/table';
import type { Millis } from '../world/time';
import type { World } from '../world/world';
import { allCommands, familyLoader } from './families';
import { makeKernel } from './kernel';

export interface CommandOptions {
  /** Account that types it; default root. */
  readonly user?: string;
  readonly stdin?: string;
  /** Standard input passes for a terminal. */
  readonly isTyped?: boolean;
  /** Variables beside those of the account's login. */
  readonly env?: Readonly<Record<string, string>>;
  /** Simulated ms after which it is killed (status 124). */
  readonly limit?: Millis;
  /** Whether to run the simulation until it ends (default); false: somebody else runs it. */
  readonly drive?: boolean;
}

/** A world that runs: its kernel, the processes beside it, and the rules of all layers. */
export class Simulation {
  readonly runtime: Runtime;
  readonly processes: ProcessTable;

  /** `extra`: programs that belong to whoever runs the world, such as `lab`, and what Tab knows of them. */
  constructor(world: World, extra: ProgramTable = {}, extraCompletions: CompletionTable = {}) {
    const kernel: Kernel = makeKernel(world);
    this.runtime = new Runtime(kernel, familyLoader);
    this.processes = new ProcessTable(this.runtime, extra, extraCompletions, allCommands);
    new UnitRunner(this.processes);
  }

  /** A copy of a world that runs on its own. Terminals and scripts stay behind, as in a dropped connection. */
  static ofFork(world: World): Simulation {
    return new Simulation(withoutSessions(world));
  }

  get world(): World {
    return this.runtime.world;
  }

  /** Runs a command line by `bash -c`, without a terminal, to its end. */
  command(machine: string, command: string, options: CommandOptions = {}): Promise<CommandResult> {
    return runCommand(this.processes, { machine, command, ...options });
  }

  /** The world as it would be if every terminal were closed now. */
  closed(): World {
    return this.#hungUp(this.world, false).world;
  }

  /**
   * Another moment of the world, in which the shells then still know what was typed since; and what that changes in the moment without
   * its terminals.
   */
  goneBack(moment: World): { world: World; patches: Patches } {
    return this.#hungUp(moment, true);
  }

  #hungUp(moment: World, elsewhen: boolean): { world: World; patches: Patches } {
    const kernel = new Kernel(withoutSessions(moment), {});
    const wills = [...this.processes.processes].flatMap(({ lastWill }) => lastWill ?? []);
    let patches: Patches = [];
    if (wills.length > 0) {
      if (elsewhen) {
        kernel.subscribe((_, made) => {
          patches = made;
        });
      }
      kernel.transact((draft) => {
        for (const will of wills) will(draft, elsewhen);
      });
    }
    return { world: kernel.world, patches };
  }

  /** The world as text. */
  save(): string {
    return JSON.stringify(this.closed());
  }
}

/** The world without the processes that live outside it. */
export function withoutSessions(world: World): World {
  const machines = Object.fromEntries(
    Object.entries(world.machines).map(([name, machine]) => {
      const kept = Object.entries(machine.processes).filter(([, process]) => !process.session);
      if (kept.length === Object.keys(machine.processes).length) return [name, machine];
      const logins = machine.logins.map((login) => (login.until === null ? { ...login, until: world.now } : login));
      const processes = Object.fromEntries(kept);
      const isOpen = ({ pid }: { pid: number }) => machine.processes[pid]?.session !== true;
      const network = machine.network.sockets.every(isOpen)
        ? machine.network
        : { ...machine.network, sockets: machine.network.sockets.filter(isOpen) };
      return [name, { ...machine, processes, logins, network }];
    }),
  );
  return { ...world, machines };
}
