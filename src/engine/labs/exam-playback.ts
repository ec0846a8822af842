import type { World } from '../../world/world';
import type { Wall } from '../clock/wall-clock';
import type { ScreeningView } from '../views/view';

/** Wall ms for which the cluster is shown before the fault, and to which any longer wait is cut. */
const PAUSE_MS = 1_500;

/** A trial of the exam, played in the picture instead of the present. Its last moment stays. */
export class Screening {
  readonly #trial: string;
  readonly #wall: Wall;
  readonly #start: World;
  /** Each with the wall time from which it is shown. */
  readonly #frames: { readonly world: World; readonly due: number }[] = [];

  constructor(trial: string, [start, ...moments]: readonly [World, ...World[]], wall: Wall) {
    this.#trial = trial;
    this.#wall = wall;
    this.#start = start;
    let last = { world: start, due: wall.now() + PAUSE_MS };
    for (const world of moments) {
      last = { world, due: last.due + Math.min(world.now - last.world.now, PAUSE_MS) };
      this.#frames.push(last);
    }
  }

  get world(): World {
    const now = this.#wall.now();
    return this.#frames.findLast(({ due }) => due <= now)?.world ?? this.#start;
  }

  get view(): ScreeningView {
    const { world } = this;
    return { trial: this.#trial, elapsed: world.now - this.#start.now, over: world === this.#frames.at(-1)?.world };
  }
}
