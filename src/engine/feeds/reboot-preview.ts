import { appliesTo } from '../../analysis/health/trials';
import { MistakeError } from '../../text/mistake';
import { lossesOf } from '../../views/stage/losses';
import { rebootedCopy } from '../../views/stage/reboot';
import type { Loss } from '../../views/stage/stage-view';
import type { World } from '../../world/world';
import { inSlices } from '../clock/slices';
import type { PublicView } from '../view';
import type { TrialHost } from './health-trials';
import { sceneViewOf } from './scene-view';

/** The rest between two copies of a world that keeps changing. */
const REST_MS = 600;
const BUSY_POLL_MS = 50;

export interface Preview {
  readonly before: World;
  /** Absent if the copy could not be run to its end. */
  readonly after?: { readonly world: World; readonly scene: PublicView; readonly losses: readonly Loss[] };
}

class Closed extends Error {}

/** Reboots a copy of the displayed world in the background, and again whenever that world has changed. */
export class RebootPreview {
  readonly #host: TrialHost;
  readonly #changed: () => void;
  #latest: Preview | undefined;
  #isRunning = false;
  #isClosed = false;

  constructor(
    readonly machine: string | null,
    host: TrialHost,
    changed: () => void,
  ) {
    this.#host = host;
    this.#changed = changed;
  }

  of(world: World): { preview: Preview | undefined; isCurrent: boolean } {
    const isCurrent = this.#latest !== undefined && appliesTo(this.#latest.before, world);
    if (!isCurrent && !this.#isRunning) void this.#run(world);
    return { preview: this.#latest, isCurrent };
  }

  close(): void {
    this.#isClosed = true;
  }

  async #run(before: World): Promise<void> {
    const { wallClock, isBusy, onError } = this.#host;
    const pause = inSlices(wallClock, async () => {
      await wallClock.yieldToEventLoop();
      while (!this.#isClosed && isBusy()) await wallClock.sleep(BUSY_POLL_MS).done;
      if (this.#isClosed) throw new Closed();
    });

    this.#isRunning = true;
    try {
      await pause();
      // No customers follow the copy, so their ledger says nothing about it.
      const { orders: _orders, ...world } = await rebootedCopy(before, this.machine, pause);
      this.#latest = { before, after: { world, scene: sceneViewOf(world), losses: lossesOf(before, world) } };
    } catch (error) {
      if (error instanceof Closed) return;
      if (!(error instanceof MistakeError)) onError(error);
      this.#latest = { before };
    }
    this.#changed();

    await wallClock.sleep(REST_MS).done;
    this.#isRunning = false;
    if (!this.#isClosed) this.#changed();
  }
}
