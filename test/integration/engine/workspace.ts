import { expect, vi } from 'vitest';
import { realWallClock } from '../../../src/engine/clock/wall-clock';
import { Engine } from '../../../src/engine/engine';
import { EngineHost } from '../../../src/engine/host';
import { labCatalogue } from '../../../src/engine/labs/catalogue';
import { ImportedLabs } from '../../../src/engine/persistence/imported-labs';
import { memoryStore } from '../../../src/engine/persistence/stores';
import type { WorldStore } from '../../../src/engine/persistence/world-store';
import type { LabCatalogue } from '../../../src/engine/ports';
import type { EngineNotice, FromEngine, RequestName, Requests, ToEngine } from '../../../src/engine/protocol';
import { simulations } from '../../../src/engine/simulations';
import { readFileIfThere } from '../../../src/machine/files';

const PATIENT = { timeout: 60_000, interval: 2 };

/** An engine, used as the page uses it: by its protocol, and with terminals that open again in each new world. */
export class Workspace {
  readonly engine: Engine;
  readonly failures: string[] = [];
  readonly #host: EngineHost;
  /** The machine of each terminal, by its id. */
  readonly #machines: readonly string[];
  readonly #screens = new Map<number, string>();
  readonly #answers = new Map<number, FromEngine>();
  #requests = 0;

  private constructor(
    world: string,
    machines: readonly string[],
    readonly store: WorldStore,
    labs: LabCatalogue,
  ) {
    const options = { factory: simulations, labs, store, world, seed: () => 1 };
    this.engine = new Engine({ ...options, wallClock: realWallClock(), emit: (notice) => this.#receive(notice) });
    this.#host = new EngineHost(
      this.engine,
      options,
      (sent) => 'answerTo' in sent && this.#answers.set(sent.answerTo, sent),
    );
    this.#machines = machines;
  }

  static async open(
    world: string,
    machines: readonly string[],
    store: WorldStore = memoryStore(),
    labs: LabCatalogue = labCatalogue([], async () => ({})),
  ): Promise<Workspace> {
    const workspace = new Workspace(world, machines, store, labs);
    await new ImportedLabs(workspace.engine, store).list();
    await workspace.engine.start(null, false, { world });
    await workspace.engine.persistence.restore(workspace.engine.lab);
    await workspace.connect();
    return workspace;
  }

  async ask<N extends RequestName>(request: N, params: Requests[N]['params']): Promise<Requests[N]['answer']> {
    const id = this.#requests++;
    await this.#host.receive({ id, request, params } as ToEngine);
    const sent = this.#answers.get(id);
    if (sent && 'answer' in sent) return sent.answer as Requests[N]['answer'];
    throw new Error(`${request}: ${JSON.stringify(sent)}`);
  }

  /** Asks for something that may replace the world, and waits until every terminal is in use again. */
  async enter<N extends RequestName>(request: N, params: Requests[N]['params']): Promise<Requests[N]['answer']> {
    const answer = await this.ask(request, params);
    await this.ask('settle', null);
    await this.connect();
    return answer;
  }

  async connect(): Promise<void> {
    for (const [terminal, machine] of this.#machines.entries()) {
      if (this.stateOf(terminal) !== 'closed' || this.engine.world.machines[machine]?.power !== 'running') continue;
      this.#screens.delete(terminal);
      await this.ask('terminal.open', { terminal, machine, columns: 200, rows: 50 });
    }
    await this.#rest();
  }

  stateOf(terminal: number) {
    return this.engine.terminals.portOf(terminal)?.state ?? 'closed';
  }

  /** What the terminal's present shell has shown. */
  screen(terminal: number): string {
    return this.#screens.get(terminal) ?? '';
  }

  shows(terminal: number, text: string | RegExp): Promise<void> {
    return expect.poll(() => this.screen(terminal), PATIENT).toMatch(text);
  }

  reaches(terminal: number, state: ReturnType<Workspace['stateOf']>): Promise<void> {
    return expect.poll(() => this.engine.act(() => this.stateOf(terminal)), PATIENT).toBe(state);
  }

  /** Waits until the line has ended, or has become a watcher. */
  async type(terminal: number, line: string): Promise<void> {
    await this.#send(terminal, `${line}\r`);
    await this.#rest();
  }

  async interrupt(terminal: number): Promise<void> {
    await this.#send(terminal, '\x03');
    await this.reaches(terminal, 'prompt');
  }

  file(machine: string, path: string): string | undefined {
    const found = this.engine.world.machines[machine];
    return found && readFileIfThere(found, path);
  }

  #send(terminal: number, data: string): Promise<void> {
    return this.#host.receive({ notice: { kind: 'terminal.input', terminal, data } });
  }

  async #rest(): Promise<void> {
    const { engine } = this;
    const isAtRest = () => engine.simulation.runtime.tasks.idle && !engine.terminals.states.includes('work');
    await vi.waitUntil(() => engine.act(isAtRest), PATIENT);
  }

  #receive(notice: EngineNotice): void {
    if (notice.kind === 'failure') this.failures.push(notice.detail);
    if (notice.kind !== 'terminal.output') return;

    const { terminal, data } = notice;
    this.#screens.set(terminal, this.screen(terminal) + data);
    this.engine.notice({ kind: 'terminal.ack', terminal, characters: data.length });
  }
}
