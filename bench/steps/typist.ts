import { courseStage } from '../../src/cli/grade/course-stage';
import { realWallClock } from '../../src/engine/clock/wall-clock';
import { Engine } from '../../src/engine/engine';
import type { WorldStore } from '../../src/engine/persistence/world-store';
import type { EngineNotice } from '../../src/engine/protocol';
import { entryOf } from '../../src/kernel/records';
import type { Lab } from '../../src/lab/format/model';
import { newlyReached } from '../../src/lab/grading/goals';
import { recordReached } from '../../src/lab/grading/reached';
import { STEP_LIMIT_MS } from '../../src/simulation/scripts/sandbox';

const KEY_MS = { least: 60, spread: 240 };

/** The engine keeps every lab in memory anyway. */
const NO_STORE: WorldStore = { read: async () => null, write: async () => {}, remove: async () => {} };

/** Types into an engine key by key. It moves the clock itself, so hours pass as quickly as they can be simulated. */
export class Typist {
  readonly engine: Engine;
  readonly stage = courseStage();
  readonly store = NO_STORE;
  #random = 1;

  constructor() {
    const { factory, labs } = this.stage;
    const options = { factory, labs, store: this.store, world: 'bare', seed: () => 1 };
    this.engine = new Engine({ ...options, wallClock: realWallClock(), emit: (notice) => this.#receive(notice) });
  }

  async open(lab: string): Promise<void> {
    await this.engine.start(lab, false);
    await this.engine.close();
    await this.engine.labLoaded();
    await this.engine.persistence.restore(lab);
  }

  async wait(ms: number): Promise<void> {
    await this.#run(Math.round(ms));
  }

  /** Waits until the line has ended. */
  async type(machine: string, line: string): Promise<void> {
    const terminal = await this.#promptOn(machine);

    for (const data of `${line.replaceAll('\n', '\r')}\r`) {
      this.#random = (this.#random * 48_271) % 2_147_483_647;
      await this.#run(KEY_MS.least + (this.#random % KEY_MS.spread));
      this.engine.notice({ kind: 'terminal.input', terminal, data });
    }
    await this.#run(1);
    await this.#untilPrompt(terminal);
    // Unlike a script, a terminal is asked before a file is replaced.
    if (this.engine.terminals.portOf(terminal)?.reader === 'program') await this.type(machine, 'y');
  }

  /** As the engine's own loop would have. */
  async latch(lab: Lab): Promise<void> {
    const { timeline, simulation, world } = this.engine;
    const goals = await newlyReached(lab, world);
    if (goals.length === 0) return;

    timeline.log.write({ kind: 'reached', lab: lab.id, goals });
    simulation.runtime.transact((draft) => recordReached(draft, lab.id, goals));
  }

  #stateOf(terminal: number) {
    return this.engine.terminals.portOf(terminal)?.state ?? 'closed';
  }

  async #promptOn(machine: string): Promise<number> {
    const terminal = Object.keys(this.engine.world.machines).indexOf(machine);
    if (this.#stateOf(terminal) !== 'closed') return terminal;

    await this.#run(STEP_LIMIT_MS, () => entryOf(this.engine.world.machines, machine)?.power === 'running');
    await this.engine.openTerminal(terminal, machine, 120, 30);
    await this.#untilPrompt(terminal);
    return terminal;
  }

  async #untilPrompt(terminal: number): Promise<void> {
    const hasEnded = () => ['prompt', 'closed'].includes(this.#stateOf(terminal));
    for (let waited = 0; !hasEnded(); waited += 1_000) {
      if (waited > STEP_LIMIT_MS)
        throw new Error(`no prompt after: ${this.engine.terminals.portOf(terminal)?.command}`);
      await this.#run(1_000);
    }
  }

  async #run(ms: number, stop?: () => boolean): Promise<void> {
    const { simulation, terminals } = this.engine;
    await simulation.runtime.run(this.engine.world.now + ms, stop);
    terminals.flush(this.engine.world);
  }

  #receive(notice: EngineNotice): void {
    if (notice.kind === 'failure') throw new Error(notice.detail);
    if (notice.kind === 'terminal.output')
      this.engine.notice({ kind: 'terminal.ack', terminal: notice.terminal, characters: notice.data.length });
  }
}
