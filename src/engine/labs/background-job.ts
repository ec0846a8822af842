import type { Pause } from '../../kernel/runtime';
import { inSlices } from '../clock/slices';
import type { WallClock } from '../clock/wall-clock';
import type { EngineContext } from '../context';

/** A kind of slow work of which an engine runs one at a time, between its other messages. */
export class BackgroundJob {
  readonly #running = new WeakMap<EngineContext, AbortController>();

  /** Cancels the previous run. The pause throws once this one is cancelled. */
  begin(engine: EngineContext, wallClock: WallClock): Pause {
    this.cancel(engine);
    const controller = new AbortController();
    this.#running.set(engine, controller);

    return inSlices(wallClock, async () => {
      await wallClock.yieldToEventLoop();
      controller.signal.throwIfAborted();
    });
  }

  cancel(engine: EngineContext): void {
    this.#running.get(engine)?.abort();
  }
}
