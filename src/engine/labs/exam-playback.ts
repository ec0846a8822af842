import type { World } from '../../world/world';
import type { WallClock } from '../clock/wall-clock';
import type { PlaybackView } from '../views/view';

/** Wall-clock ms for which the cluster is shown before the fault. Longer gaps between frames are cut to this too. */
const PAUSE_MS = 1_500;

export type PlaybackName = Pick<PlaybackView, 'trial' | 'title'>;

/** Plays an exam trial or a stress scenario in the topology view, in place of the current world. Stops on its last frame. */
export class ExamPlayback {
  readonly #name: PlaybackName;
  readonly #wallClock: WallClock;
  readonly #start: World;
  /** `due` is the wall-clock time from which a frame is shown. */
  readonly #frames: { readonly world: World; readonly due: number }[] = [];

  constructor(name: PlaybackName, [start, ...moments]: readonly [World, ...World[]], wallClock: WallClock) {
    this.#name = name;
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

  /** The frames before `shown`, newest first. */
  leadingTo(shown: World): World[] {
    // By position, not by time: the fault strikes in the same instant as the first frame.
    const worlds = [this.#start, ...this.#frames.map(({ world }) => world)];
    return worlds.slice(0, Math.max(0, worlds.indexOf(shown))).reverse();
  }

  get view(): PlaybackView {
    const { world } = this;
    return { ...this.#name, elapsed: world.now - this.#start.now, over: world === this.#frames.at(-1)?.world };
  }
}
