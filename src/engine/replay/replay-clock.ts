import type { Runtime } from '../../kernel/runtime';
import { approachDeadline } from '../../simulation/deadline';
import type { Millis } from '../../world/time';
import type { World } from '../../world/world';

/** Wall ms after which a replay yields to the worker's messages. */
const SLICE_MS = 50;

/** Moves the simulated time of a replay. */
export class ReplayClock {
  /** Whether a lab's time limit was moved. That change is in no log. */
  hasMovedDeadline = false;
  readonly #runtime: Runtime;
  readonly #onWorld: (world: World) => void;
  #sliceEnd = performance.now() + SLICE_MS;

  constructor(runtime: Runtime, onWorld: (world: World) => void) {
    this.#runtime = runtime;
    this.#onWorld = onWorld;
  }

  get now(): Millis {
    return this.#runtime.world.now;
  }

  /** Lets recorded time pass: runs to `time`, or until `isDone`. */
  async run(time: Millis, isDone: () => boolean = () => false): Promise<void> {
    const stop = () => {
      this.#onWorld(this.#runtime.world);
      return isDone() || performance.now() > this.#sliceEnd;
    };
    while ((await this.#runtime.run(time, stop)) === 'stopped' && !isDone()) {
      await new Promise((resolve) => setTimeout(resolve));
      this.#sliceEnd = performance.now() + SLICE_MS;
    }
  }

  /**
   * Waits for `duration`, or until `isDone` while no task is runnable. The user did not spend this time, so it does not count
   * against a lab's time limit.
   */
  async wait(duration: Millis, isDone: () => boolean = () => false): Promise<void> {
    const end = this.now + duration;
    this.#moveDeadline(duration);
    await this.run(end, () => this.#runtime.tasks.idle && isDone());
    this.#moveDeadline(this.now - end);
  }

  #moveDeadline(by: Millis): void {
    const { deadline, handedIn } = this.#runtime.world.lab ?? {};
    if (deadline === undefined || handedIn || by === 0) return;
    this.hasMovedDeadline = true;
    this.#runtime.transact((world) => {
      if (world.lab) world.lab.deadline = deadline + by;
      approachDeadline(world);
    });
  }
}
