import { stripVTControlCharacters } from 'node:util';
import { expect, onTestFinished, vi } from 'vitest';
import { courseStage } from '../../src/cli/grade/course-stage';
import { realWallClock } from '../../src/engine/clock/wall-clock';
import { Engine } from '../../src/engine/engine';
import { ImportedLabs } from '../../src/engine/persistence/imported-labs';
import { memoryStore } from '../../src/engine/persistence/stores';
import type { StoredData } from '../../src/engine/persistence/world-store';
import type { SimulationFactory } from '../../src/engine/ports';
import type { EngineNotice } from '../../src/engine/protocol';
import type { Rechecker } from '../../src/engine/recheck/order';
import type { NextCommand, Verdicts } from './stored';

const TAB_WIDTH = 8;
const PATIENT = { timeout: 120_000, interval: 10 };

/** The facts were read from a screen. */
const expandTabs = (line: string) =>
  line.split('\t').reduce((left, right) => left + ' '.repeat(TAB_WIDTH - (left.length % TAB_WIDTH)) + right);

/** The engine behind a student's page, used as the page uses it. It is closed when its test ends. */
export class Visit {
  readonly engine: Engine;
  readonly importedLabs: ImportedLabs;
  /** The errors that the page would have shown. */
  readonly failures: string[] = [];
  readonly #terminals = new Map<string, number>();
  readonly #outputs = new Map<number, string>();

  /** `stored` is what the browser's object store `worlds` holds. */
  static async open(stored?: Partial<StoredData>, rechecker?: Rechecker): Promise<Visit> {
    const visit = new Visit(rechecker);
    const { engine } = visit;
    onTestFinished(() => engine.close());

    await engine.options.store.write(stored ?? {});
    const answer = await engine.start(null, false, { world: 'bare' });
    expect(answer).toEqual({ outcome: stored ? 'resumed' : 'fresh', reason: null });

    await visit.importedLabs.restore();
    // The engine reads whose work it is at its first idle moment, which a test would not wait for.
    await engine.persistence.restore(engine.lab);
    return visit;
  }

  private constructor(rechecker?: Rechecker) {
    const { factory: course, labs } = courseStage();
    // As in the page, only the course's labs have start worlds that were made ahead.
    const own = new Set(labs.labs.map(({ id }) => id));
    const factory: SimulationFactory = {
      ...course,
      labStart: async (id, ...rest) => (own.has(id) ? course.labStart(id, ...rest) : null),
    };
    const store = memoryStore();
    const emit = (notice: EngineNotice) => this.#receive(notice);

    this.engine = new Engine({
      factory,
      labs,
      store,
      emit,
      world: 'bare',
      wallClock: realWallClock(),
      seed: () => 1,
      rechecker,
    });
    this.importedLabs = new ImportedLabs(this.engine, store);
  }

  /** Returns what was printed between the line and the next prompt. Each machine keeps its shell. */
  async type(machine: string, line: string): Promise<string> {
    const terminal = this.#terminals.get(machine) ?? (await this.#logIn(machine));
    await this.#send(terminal, line);

    this.#outputs.delete(terminal);
    await this.#send(terminal, '\r');
    await this.#untilPrompt(terminal);

    return this.#textOf(terminal).split('\n').slice(1, -1).map(expandTabs).join('\n').trimEnd();
  }

  async expectOutputs(commands: readonly NextCommand[] = [], defaultFlags = ''): Promise<void> {
    for (const { node, cmd, matches = '', flags = defaultFlags } of commands)
      expect(await this.type(node, cmd), cmd).toMatch(new RegExp(matches, flags));
  }

  /** Goals that a later release has added to the lab don't matter. */
  async expectVerdicts(verdicts: Verdicts = {}): Promise<void> {
    const shown = () => this.engine.labSession.view?.verdicts.map(({ goal, verdict }) => [goal, verdict]) ?? [];
    const wanted = Object.entries(verdicts).map(([goal, verdict]) => [goal, verdict ?? expect.any(String)]);

    await this.engine.labLoaded();
    await expect
      .poll(() => Object.fromEntries(shown()), { ...PATIENT, interval: 100 })
      .toMatchObject(Object.fromEntries(wanted));
  }

  async #logIn(machine: string): Promise<number> {
    const terminal = this.#terminals.size + 1;
    this.#terminals.set(machine, terminal);

    await this.engine.openTerminal(terminal, machine, 100, 40);
    await this.#untilPrompt(terminal);
    return terminal;
  }

  async #send(terminal: number, data: string): Promise<void> {
    const { engine } = this;
    const before = this.#outputs.get(terminal);
    const isRead = () =>
      this.#outputs.get(terminal) !== before &&
      engine.simulation.runtime.tasks.idle &&
      engine.terminals.portOf(terminal)?.state === 'prompt';

    engine.notice({ kind: 'terminal.input', terminal, data });
    await vi.waitUntil(() => engine.act(isRead), PATIENT);
  }

  async #untilPrompt(terminal: number): Promise<void> {
    await expect.poll(() => this.#textOf(terminal), PATIENT).toMatch(/[#$] $/);
  }

  #textOf(terminal: number): string {
    return stripVTControlCharacters(this.#outputs.get(terminal) ?? '').replaceAll('\r', '');
  }

  #receive(notice: EngineNotice): void {
    if (notice.kind === 'failure') this.failures.push(notice.message);
    if (notice.kind !== 'terminal.output') return;

    const { terminal, data } = notice;
    this.#outputs.set(terminal, (this.#outputs.get(terminal) ?? '') + data);
    this.engine.notice({ kind: 'terminal.ack', terminal, characters: data.length });
  }
}
