import type { Millis } from '../../world/time';
import type { World } from '../../world/world';
import type { InputAction } from '../replay/input-log';
import { faultLabel } from '../timeline/fault-label';
import type { Spectator } from './play';

/** A command line that a shell ran, or a fault. */
export interface Step {
  /** Since the start. */
  readonly time: Millis;
  /** Null: a fault. */
  readonly machine: string | null;
  readonly text: string;
}

const STEPS_MAX = 2_000;

/** What was done in a run, as people would tell it: lines as they were run, not keys. */
export class Transcript implements Spectator {
  readonly steps: Step[] = [];
  readonly #start: Millis;
  readonly #added: (step: Step, world: World) => void;
  #known: number;

  constructor(start: World, added: (step: Step, world: World) => void = () => {}) {
    this.#start = start.now;
    this.#known = start.history.at(-1)?.id ?? -1;
    this.#added = added;
  }

  see(world: World): void {
    const { history } = world;
    const news = history.slice(history.findLastIndex(({ id }) => id <= this.#known) + 1);
    for (const { id, kind, machine, facts } of news) {
      this.#known = id;
      if (kind === 'command.typed') this.#add(machine, String(facts.line), world);
    }
  }

  hear(deed: InputAction, world: World): void {
    if (deed.kind === 'fault') this.#add(null, faultLabel(deed.request), world);
  }

  #add(machine: string | null, text: string, world: World): void {
    if (this.steps.length === STEPS_MAX) return;
    const step = { time: world.now - this.#start, machine, text };
    this.steps.push(step);
    this.#added(step, world);
  }
}
