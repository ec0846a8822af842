import type { RunEnd, Runtime } from '../../kernel/runtime';
import type { Millis } from '../../world/time';

/**
 * Keeps what comes from outside away from a simulation that runs: a message may arrive while code is being loaded in the
 * middle of a turn, and only moments between two turns have a name in the log.
 */
export class InputGate {
  #running: Promise<RunEnd> | null = null;
  readonly #waiting: (() => void)[] = [];

  /** Runs a simulation; one at a time. */
  async run(runtime: Runtime, until: Millis, stop: () => boolean): Promise<RunEnd> {
    while (this.#running) await this.#running;
    this.#running = runtime.run(until, stop);
    try {
      return await this.#running;
    } finally {
      this.#running = null;
      for (const act of this.#waiting.splice(0)) act();
    }
  }

  /** Does something at once, or as soon as no turn is in progress. */
  betweenTurns<R>(act: () => R | Promise<R>): Promise<R> {
    return new Promise<R>((resolve) => {
      const turn = () => resolve(new Promise<R>((done) => done(act())));
      if (this.#running) this.#waiting.push(turn);
      else turn();
    });
  }
}
