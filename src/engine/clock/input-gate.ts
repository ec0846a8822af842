import type { RunEnd, Runtime } from '../../kernel/runtime';
import type { Millis } from '../../world/time';

/**
 * Holds back outside input while the simulation runs. A message can arrive in the middle of a turn, while a module is
 * loading, but the input log can only address the points between two turns.
 */
export class InputGate {
  #running: Promise<RunEnd> | null = null;
  readonly #waiting: (() => void)[] = [];

  /** `beforeRun` is called at the last point between two turns before each run. */
  constructor(readonly beforeRun: () => void) {}

  get isRunning(): boolean {
    return this.#running !== null;
  }

  /** Runs a simulation, after any run in progress has ended. */
  async run(runtime: Runtime, until: Millis, stop: () => boolean): Promise<RunEnd> {
    while (this.#running) await this.#running;
    this.beforeRun();
    this.#running = runtime.run(until, stop);
    try {
      return await this.#running;
    } finally {
      this.#running = null;
      for (const action of this.#waiting.splice(0)) action();
    }
  }

  /** Runs an action now or, if a run is in progress, as soon as it ends. */
  betweenTurns<R>(action: () => R | Promise<R>): Promise<R> {
    return new Promise<R>((resolve) => {
      const perform = () => resolve(new Promise<R>((done) => done(action())));
      if (this.#running) this.#waiting.push(perform);
      else perform();
    });
  }
}
