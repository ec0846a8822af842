import type { World } from '../../world/world';
import type { WallClock } from '../clock/wall-clock';
import type { PlaybackView } from '../views/view';

/** Wall ms for which the cluster is shown before the fault, and to which any longer wait is cut. */
const PAUSE_MS = 1_500;

/** A trial of the exam, played in the picture instead of the present. Its last moment stays. */
export class ExamPlayback {
  readonly #trial: string;
  readonly #wallClock: WallClock;
  readonly #start: World;
  /** Each with the wall time from which it is shown. */
  readonly #frames: { readonly world: World; readonly due: number }[] = [];

  constructor(trial: string, [start, ...moments]: readonly [World, ...World[]], wallClock: WallClock) {
    this.#trial = trial;
    this.#wallClock = wallClock;
    this.#start = start;
    let last = { world: start, due: wallClock.now() + PAUSE_MS };
    for (const world of moments) {
      last = { world, due: last.due + Math.min(world.now - last.world.now, PAUSE_MS) };
      this.#frames.push(last);
    }
  }

  get world(): World {
    const now = this.#wallClock.now();
    return this.#frames.findLast(({ due }) => due <= now)?.world ?? this.#start;
  }

  get view(): PlaybackView {
    const { world } = this;
    return { trial: this.#trial, elapsed: world.now - this.#start.now, over: world === this.#frames.at(-1)?.world };
  }
}
