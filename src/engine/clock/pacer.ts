import type { Millis } from '../../world/time';
import type { Speed } from '../view';

/** The furthest the simulation may lag, in wall-clock ms. Older lag is dropped, for example after a laptop slept. */
const LAG_MS_MAX = 250;

/** Converts wall-clock time and speed into the simulated time that should have been reached. */
export class Pacer {
  #speed: Speed = 1;
  #wallTime: number;
  /** Simulated time at `#wallTime`, not rounded. */
  #simulatedTime: number;

  constructor(wallNow: number, simulatedNow: Millis) {
    this.#wallTime = wallNow;
    this.#simulatedTime = simulatedNow;
  }

  get speed(): Speed {
    return this.#speed;
  }

  setSpeed(speed: Speed, wallNow: number, simulatedNow: Millis): void {
    this.#speed = speed;
    this.rebase(wallNow, simulatedNow);
  }

  /** Restarts from the given times, after a fast-forward, a jump or a change of world. */
  rebase(wallNow: number, simulatedNow: Millis): void {
    this.#wallTime = wallNow;
    this.#simulatedTime = simulatedNow;
  }

  /** The simulated time to run to. Never earlier than `simulatedNow`. */
  due(wallNow: number, simulatedNow: Millis): Millis {
    const elapsed = wallNow - this.#wallTime;
    if (this.#speed === 0) return simulatedNow;
    this.#wallTime = wallNow;
    const lag = Math.max(0, this.#simulatedTime - simulatedNow);
    this.#simulatedTime = Math.max(this.#simulatedTime, simulatedNow);
    this.#simulatedTime += Math.min(elapsed, LAG_MS_MAX) * this.#speed;
    if (lag > LAG_MS_MAX * this.#speed) this.#simulatedTime = simulatedNow + LAG_MS_MAX * this.#speed;
    return Math.max(simulatedNow, Math.floor(this.#simulatedTime));
  }

  /** Wall-clock ms until simulated time `next` is due; Infinity while paused. */
  wait(next: Millis, simulatedNow: Millis): number {
    if (this.#speed === 0) return Number.POSITIVE_INFINITY;
    return Math.max(0, (next - Math.max(this.#simulatedTime, simulatedNow)) / this.#speed);
  }
}
