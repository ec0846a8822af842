import type { World } from '../../world/world';
import { inSlices } from '../clock/slices';
import type { WallClock } from '../clock/wall-clock';
import type { LabPort } from '../ports';
import { BACKLOG_MAX, goalFinder, PastSeconds } from './past-seconds';

interface LatchWatcherOptions {
  readonly wallClock: WallClock;
  readonly latch: (goals: readonly string[]) => void;
  /** Called when the clock may run again. */
  readonly wake: () => void;
}

/** Checks every second of one simulation for latched goals, including the seconds before its lab has loaded. */
export class LatchWatcher {
  readonly #options: LatchWatcherOptions;
  readonly #seconds = new PastSeconds();
  #find: ReturnType<typeof goalFinder> | undefined;
  #checking: Promise<void> | undefined;
  #isClosed = false;

  constructor(options: LatchWatcherOptions) {
    this.#options = options;
  }

  get isBehind(): boolean {
    return this.#seconds.worlds.length >= BACKLOG_MAX;
  }

  observe(world: World): void {
    if (!this.#isClosed) this.#seconds.observe(world);
  }

  /** Resolves when the seconds that have passed so far are checked. */
  async catchUp(lab: LabPort): Promise<void> {
    await this.#checking;
    await (this.check(lab) ?? this.#checking);
  }

  /** Starts checking, unless that is under way. */
  check(lab: LabPort): Promise<void> | undefined {
    if (!lab.goals.some(({ latched }) => latched)) this.close();
    if (this.#checking || this.#seconds.worlds.length === 0) return undefined;
    this.#checking = this.#checkBacklog(lab).finally(() => {
      this.#checking = undefined;
    });
    return this.#checking;
  }

  close(): void {
    this.#isClosed = true;
    this.#seconds.worlds.length = 0;
  }

  async #checkBacklog(lab: LabPort): Promise<void> {
    const { wallClock, latch, wake } = this.#options;
    const pause = inSlices(wallClock);
    this.#find ??= goalFinder(lab);

    for (const world of [...this.#seconds.worlds]) {
      if (this.isBehind) wake();
      this.#seconds.worlds.shift();
      const goals = await this.#find(world);
      await pause();
      if (this.#isClosed) return;
      if (goals.length > 0) latch(goals);
    }
  }
}
