import { setTimeout as delay } from 'node:timers/promises';
import { realWallClock } from '../../src/engine/clock/wall-clock';
import { Engine } from '../../src/engine/engine';
import { memoryStore } from '../../src/engine/persistence/stores';
import type { EngineNotice } from '../../src/engine/protocol';
import type { Stage } from '../../src/engine/replay/stage';
import { isTerminalLocked } from '../../src/kernel/locks';
import { entryOf } from '../../src/kernel/records';
import type { Lab } from '../../src/lab/format/model';
import { newlyReached } from '../../src/lab/grading/goals';
import { recordReached } from '../../src/lab/grading/reached';
import { readDirective } from '../../src/simulation/scripts/directive';
import { STEP_LIMIT_MS } from '../../src/simulation/scripts/sandbox';
import { isDirective, type ScriptStep } from '../../src/simulation/scripts/script';

/** Not the seed of the labs' set-ups, or the student would draw the same UUIDs again. */
const SEED = 20_231_005;
const SPEED = 60;
/** The engine's pacer drops what lasts longer. */
const TICK_MS_MAX = 250;
/** The time that a rebooted node gets to rejoin its cluster, as in a lab's proof. */
const REJOIN_MS = 30_000;

/** A script's commands have no input. At a terminal, these keys end the input, a pager, and anything else. */
const WAYS_OUT = ['\x04', '\x04', 'q', '\x03'];

/**
 * Types a script into the page's engine, with one terminal for each machine.
 *
 * The engine's wall clock stands still unless the script waits. So the load on the computer doesn't change what happens.
 */
export class Student {
  readonly engine: Engine;
  /** Where the terminal didn't do what the script meant. */
  readonly surprises: string[] = [];
  readonly #terminals = new Map<string, number>();
  #wallTime = 0;

  constructor({ factory, labs }: Stage) {
    this.engine = new Engine({
      factory,
      labs,
      world: 'bare',
      store: memoryStore(),
      wallClock: { ...realWallClock(), now: () => this.#wallTime },
      seed: () => SEED,
      emit: (notice) => this.#receive(notice),
    });
  }

  /** Opens a lab, or else a start world in the Sandbox. */
  async begin(lab: string | null, world?: string): Promise<void> {
    await this.engine.start(lab, false, world === undefined ? undefined : { world });
    await this.engine.labLoaded();
    this.engine.loop.setSpeed(SPEED);
  }

  async perform(step: ScriptStep): Promise<void> {
    if (!isDirective(step, Object.keys(this.engine.world.machines))) return this.#type(step);

    const directive = readDirective(step);
    if ('wait' in directive) return this.wait(directive.wait * 1000);

    const problem = await this.engine.fault(directive.fault);
    if (problem !== null) this.surprises.push(`line ${step.line}: ${problem}`);
  }

  /** The page finds these goals in the background, at a pace that depends on its wall clock. */
  async latchGoals(lab: Lab): Promise<void> {
    const { engine } = this;
    const goals = await newlyReached(lab, engine.world);
    if (goals.length === 0) return;

    await engine.act(() => {
      engine.timeline.log.write({ kind: 'reached', lab: lab.id, goals });
      engine.simulation.runtime.transact((world) => recordReached(world, lab.id, goals));
    });
  }

  /** Lets simulated time pass. */
  async wait(ms: number): Promise<void> {
    const end = this.engine.world.now + ms;

    await this.#rest();
    while (this.engine.world.now < end) {
      this.#wallTime += Math.min(TICK_MS_MAX, (end - this.engine.world.now + 1) / SPEED);
      await this.#rest();
    }
  }

  async #type({ machine, command, line }: ScriptStep): Promise<void> {
    const terminal = await this.#terminalOn(machine);
    if (terminal === undefined) {
      this.surprises.push(`line ${line}: ${machine} has no terminal`);
      return;
    }

    const isPlain = !/[\n\t]/.test(command);
    await this.#press(terminal, isPlain ? `${command}\r` : `\x1b[200~${command}\x1b[201~\r`);

    for (const key of WAYS_OUT) {
      const job = this.#isOpen(terminal) && this.engine.terminals.portOf(terminal)?.job;
      if (!job) break;

      this.surprises.push(`line ${line}: ${job.program} didn't end by itself`);
      await this.#press(terminal, key);
    }

    await this.#awaitReboot(machine);
  }

  async #terminalOn(machine: string): Promise<number | undefined> {
    const terminal = this.#terminals.get(machine) ?? this.#terminals.size + 1;
    this.#terminals.set(machine, terminal);
    if (this.#isOpen(terminal)) return terminal;

    const { world } = this.engine;
    if (entryOf(world.machines, machine)?.power !== 'running' || isTerminalLocked(world, machine)) return undefined;

    await this.engine.openTerminal(terminal, machine, 200, 500);
    await this.#awaitPrompt(terminal);
    return terminal;
  }

  #isOpen(terminal: number): boolean {
    return (this.engine.terminals.portOf(terminal)?.state ?? 'closed') !== 'closed';
  }

  async #press(terminal: number, data: string): Promise<void> {
    this.engine.notice({ kind: 'terminal.input', terminal, data });
    await this.#awaitPrompt(terminal);
  }

  /** The engine fast-forwards most commands. It leaves live programs and long-blocked ones to the clock. */
  async #awaitPrompt(terminal: number): Promise<void> {
    const { terminals, loop } = this.engine;
    const end = this.engine.world.now + STEP_LIMIT_MS;

    await this.#rest();
    while (this.#isOpen(terminal) && terminals.portOf(terminal)?.state !== 'prompt' && this.engine.world.now < end)
      await (loop.view.fastForwarding ? this.#rest() : this.wait(500));
  }

  async #awaitReboot(machine: string): Promise<void> {
    const isRebooting = () => {
      const { power, shutdown } = entryOf(this.engine.world.machines, machine) ?? {};
      return power === 'booting' || shutdown === 'reboot';
    };
    if (!isRebooting()) return;

    const end = this.engine.world.now + STEP_LIMIT_MS;
    while (isRebooting() && this.engine.world.now < end) await this.wait(1000);
    await this.wait(REJOIN_MS);
  }

  /** Returns once the engine has done all that is due. */
  async #rest(): Promise<void> {
    do {
      this.engine.wake();
      await delay(0);
      await this.engine.goalsLatched();
    } while (!(await this.engine.act(() => this.engine.simulation.runtime.tasks.idle)));
  }

  #receive(notice: EngineNotice): void {
    if (notice.kind === 'failure') this.surprises.push(`internal error: ${notice.detail}`);
    if (notice.kind === 'terminal.output')
      this.engine.notice({ kind: 'terminal.ack', terminal: notice.terminal, characters: notice.data.length });
  }
}
