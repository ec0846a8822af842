import type { Kernel } from '../../kernel/kernel';
import { makeKernel } from '../../simulation/kernel';
import type { World } from '../../world/world';
import { hasNotableEvent } from '../timeline/notable';
import type { Moments, PlaybackName } from './playback';

/** Playing time in ms for which the cluster is shown before the fault. */
const LEAD_IN_MS = 800;
/** The longest playing time of a wait that ends in an event, such as the token timeout. */
const WAIT_MS_MAX = 2_500;
/** The same for a stretch that leads to nothing, or only to the fault. */
const IDLE_MS_MAX = 300;
/** A longer recording is sped up to fit. */
const LENGTH_MS_MAX = 14_000;

interface Frame {
  readonly world: World;
  /** The playing time from which it is shown. */
  readonly position: number;
  readonly isNotable: boolean;
}

/** An exam trial or a stress scenario, laid out along its playing time. Long waits pass faster, but none is cut out. */
export class Recording {
  readonly length: number;
  readonly #frames: readonly Frame[];
  /** Runs on from a frame, so that timers move between two frames. */
  #between: { readonly frame: Frame; readonly kernel: Kernel } | undefined;

  constructor(
    readonly name: PlaybackName,
    readonly moments: Moments,
  ) {
    let last: Frame = { world: moments[0], position: 0, isNotable: false };
    const frames = [last];
    let hasBegun = false;
    for (const world of moments.slice(1)) {
      const isNotable = hasNotableEvent(last.world, world);
      const wait = Math.min(Math.max(1, world.now - last.world.now), hasBegun && isNotable ? WAIT_MS_MAX : IDLE_MS_MAX);
      last = { world, position: (last.position || LEAD_IN_MS) + wait, isNotable };
      frames.push(last);
      hasBegun ||= isNotable;
    }
    const scale = Math.min(1, LENGTH_MS_MAX / last.position);
    this.#frames = frames.map((frame) => ({ ...frame, position: frame.position * scale }));
    this.length = last.position * scale;
  }

  /** The positions at which something happens. */
  get events(): number[] {
    return this.#frames.flatMap(({ position, isNotable }) => (isNotable ? position : []));
  }

  /** The frames up to a position, newest first. */
  upTo(position: number): World[] {
    return this.moments.slice(0, this.#indexAt(position) + 1).reverse();
  }

  worldAt(position: number): World {
    const index = this.#indexAt(position);
    const [frame, next] = this.#frames.slice(index) as [Frame, Frame?];
    if (!next) return frame.world;
    const share = (position - frame.position) / (next.position - frame.position);
    const now = frame.world.now + Math.floor(share * (next.world.now - frame.world.now));
    if (now <= frame.world.now) return frame.world;
    if (this.#between?.frame !== frame || this.#between.kernel.world.now > now)
      this.#between = { frame, kernel: makeKernel(frame.world) };
    const { kernel } = this.#between;
    while ((kernel.nextEventTime ?? Number.POSITIVE_INFINITY) <= now) kernel.step();
    kernel.advance(now);
    // The kernel runs without the trial's commands. An event that wasn't recorded never happened, and must not be shown.
    return kernel.world.history === frame.world.history ? kernel.world : { ...frame.world, now };
  }

  #indexAt(position: number): number {
    return Math.max(
      0,
      this.#frames.findLastIndex((frame) => frame.position <= position),
    );
  }
}
