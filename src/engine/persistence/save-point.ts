import type { EditorText } from '../../simulation/editor-texts';
import type { World } from '../../world/world';
import type { Moment } from '../replay/input-log';

/** A state that can be saved: a replay of the input log up to `moment` reaches it. */
export interface Snapshot {
  readonly world: World;
  /** The same world with its terminals closed, as a later visit will find it. */
  readonly closedWorld: World;
  readonly moment: Moment;
  readonly editors: readonly EditorText[];
}

export interface SavePointOptions {
  /** Only valid between two turns. */
  readonly capture: () => Snapshot;
  readonly isInTurn: () => boolean;
  readonly betweenTurns: (action: () => void) => Promise<void>;
}

/**
 * Provides the state to save. Normally that is the state after the current turn. A turn that waits for a download may
 * never end, for example after a deployment, so then it is the state from just before.
 */
export class SavePoint {
  readonly #options: SavePointOptions;
  readonly #waiting = new Set<(snapshot: Snapshot) => void>();
  #beforeRun: Snapshot | null = null;
  #isStalled = false;

  constructor(options: SavePointOptions) {
    this.#options = options;
  }

  /** The state at the last point between two turns. */
  get latest(): Snapshot {
    return (this.#options.isInTurn() && this.#beforeRun) || this.#options.capture();
  }

  /** Call whenever the simulation is about to run, or has been replaced. */
  mark(): void {
    this.#beforeRun = this.#options.capture();
  }

  /** Sets whether a download has failed. */
  setStalled(isStalled: boolean): void {
    this.#isStalled = isStalled;
    if (isStalled) this.#serve();
  }

  /** Calls `action` with the state to save, as soon as there is one. */
  use<R>(action: (snapshot: Snapshot) => R): Promise<R> {
    return new Promise<R>((resolve, reject) => {
      this.#waiting.add((snapshot) => {
        try {
          resolve(action(snapshot));
        } catch (error) {
          reject(error);
        }
      });
      if (this.#isStalled) this.#serve();
      else this.#options.betweenTurns(() => this.#serve()).catch(reject);
    });
  }

  #serve(): void {
    if (this.#waiting.size === 0) return;
    const snapshot = this.latest;
    for (const action of this.#waiting) action(snapshot);
    this.#waiting.clear();
  }
}
