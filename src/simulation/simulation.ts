import { Kernel } from '../kernel/kernel';
import { type Patches, patchesBetween } from '../kernel/patches';
import { type CodeLoader, Runtime } from '../kernel/runtime';
import { recordsOf } from '../machine/process-records';
import { UnitRunner } from '../programs/system/systemd/runner';
import { type CommandResult, runCommand } from '../shell/command';
import type { CompletionTable } from '../shell/completion';
import type { ProgramTable } from '../shell/process';
import { ProcessTable } from '../shell/table';
import type { Millis } from '../world/time';
import type { World } from '../world/world';
import { type EditorText, withRecoveryFiles } from './editor-texts';
import { allCommands, familyLoader } from './families';
import { missingEvaluator } from './invariants';
import { makeKernel } from './kernel';

export interface CommandOptions {
  /** Both outputs go to `stdout`, in their order, and it passes for a terminal. */
  readonly isShown?: boolean;
  /** The account to run as. Default: root. */
  readonly user?: string;
  readonly stdin?: string;
  /** Makes standard input appear to be a terminal. */
  readonly isTyped?: boolean;
  /** Added to the account's login environment. */
  readonly env?: Readonly<Record<string, string>>;
  /** Simulated ms after which it is killed (status 124). */
  readonly limit?: Millis;
  /** Whether to run the simulation until the command ends. Default: true. Pass false if it is already being run. */
  readonly drive?: boolean;
}

const codeLoader: CodeLoader = { missing: (world) => familyLoader.missing(world) ?? missingEvaluator(world) };

/**
 * A running world: the kernel with the rules of all layers, plus the process table.
 *
 * Use it to run commands or let time pass. To try something without consequences, start another on the same world. It
 * knows no real time, which is the engine's concern.
 */
export class Simulation {
  readonly runtime: Runtime;
  readonly processes: ProcessTable;

  /** `extra` and `extraCompletions` add programs that the caller provides, such as `lab`. */
  constructor(world: World, extra: ProgramTable = {}, extraCompletions: CompletionTable = {}) {
    const kernel: Kernel = makeKernel(world);
    this.runtime = new Runtime(kernel, codeLoader);
    this.processes = new ProcessTable(this.runtime, extra, extraCompletions, allCommands);
    new UnitRunner(this.processes);
  }

  /** Runs a copy of a world. Terminal sessions and their processes are dropped, as if disconnected. */
  static ofFork(world: World): Simulation {
    return new Simulation(withoutSessions(world));
  }

  /** Sets it up for a caller without a page, so that programs print what a page would show beside their output. */
  headless(): this {
    this.processes.isHeadless = true;
    return this;
  }

  /**
   * For tests and set-up scripts, whose power cuts must not take a file only because it is fresh. What the system disks
   * and GFS2 have cached counts as saved, and so does all that is written to them from now on.
   */
  writingThrough(): this {
    const { machines } = this.world;
    const cached = Object.values(machines).filter(({ unsynced }) => unsynced);
    const saved = Object.fromEntries(cached.map(({ unsynced, ...machine }) => [machine.name, machine]));

    if (cached.length > 0) this.runtime.kernel.restore({ ...this.world, machines: { ...machines, ...saved } });
    this.processes.cachesWrites = false;
    return this;
  }

  get world(): World {
    return this.runtime.world;
  }

  /** Runs a command line with `bash -c`, without a terminal, and waits for it to finish. */
  command(machine: string, command: string, options: CommandOptions = {}): Promise<CommandResult> {
    return runCommand(this.processes, { machine, command, ...options });
  }

  /** The world as it would be if every terminal were closed now. */
  closed(): World {
    return withRecoveryFiles(this.#hangUp(withoutSessions(this.world)), this.processes).world;
  }

  editorTexts(): readonly EditorText[] {
    return withRecoveryFiles(this.world, this.processes).texts;
  }

  /**
   * Prepares an earlier world for use: closes its terminals and carries over the current shell histories. `patches`
   * describe the result relative to that world without its terminals.
   */
  rewindTo(moment: World): { world: World; patches: Patches } {
    const closed = withoutSessions(moment);
    const world = this.#hangUp(closed, new Set());
    return { world, patches: patchesBetween(closed, world) };
  }

  #hangUp(world: World, rewritten?: Set<string>): World {
    const hooks = [...this.processes.processes].flatMap(({ onHangUp }) => onHangUp ?? []);
    const kernel = new Kernel(world, {});
    if (hooks.length > 0)
      kernel.transact((draft) => {
        for (const hook of hooks) hook(draft, rewritten);
      });
    return kernel.world;
  }

  /** The world as text. */
  save(): string {
    return JSON.stringify(this.closed());
  }
}

/** The world without its session processes, whose code can't be saved or forked. */
export function withoutSessions(world: World): World {
  const machines = Object.fromEntries(
    Object.entries(world.machines).map(([name, machine]) => {
      if (!recordsOf(machine.processes).some(({ session }) => session)) return [name, machine];

      const kept = Object.entries(machine.processes).filter(([, process]) => !process.session);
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
