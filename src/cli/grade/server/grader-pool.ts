import type { Grader } from '../graders';

export interface Job {
  readonly id: string;
  /** Whose work it is. */
  readonly owner: string;
  /** It has failed before, and may take many minutes. */
  readonly isRetry: boolean;
  /** Must not reject. */
  run(grader: Grader): Promise<void>;
}

/**
 * A replay that takes more processor time may be endless, so it gives up its place. By the clock, all replays would seem slow on a
 * busy computer, and further threads would make them slower still.
 */
const SLOW_MS = 15_000;
/** The threads for those and for retries. */
const EXTRA_THREADS = 2;
/** An idle thread keeps its start worlds, which take seconds to make, for this long. */
const IDLE_MS = 600_000;

/** Shares the graders out, so that neither one student nor a slow result holds up the others. */
export class GraderPool {
  readonly #makeGrader: () => Grader;
  readonly #size: number;
  /** With the processor time that each has had, in ms. */
  readonly #running = new Map<Job, number>();
  readonly #idle: Grader[] = [];
  #usedAt = 0;
  #chargedMs = 0;

  constructor(makeGrader: () => Grader, size: number) {
    this.#makeGrader = makeGrader;
    this.#size = size;
  }

  get threadsMax(): number {
    return this.#size + EXTRA_THREADS;
  }

  get isBusy(): boolean {
    return this.#running.size > 0;
  }

  /** Starts those of the jobs that there is room for, in their order. */
  offer(jobs: readonly Job[], onEnd: () => void): void {
    this.#chargeRunning();
    for (const job of jobs) if (this.#hasRoomFor(job)) void this.#run(job).then(onEnd);

    const kept = performance.now() > this.#usedAt + IDLE_MS ? 0 : this.#size;
    for (const grader of this.#idle.splice(kept)) void grader.close();
  }

  /** Each replay is charged an equal share of the whole process's time. */
  #chargeRunning(): void {
    const { user, system } = process.cpuUsage();
    const totalMs = (user + system) / 1000;
    for (const [job, ms] of this.#running)
      this.#running.set(job, ms + (totalMs - this.#chargedMs) / this.#running.size);
    this.#chargedMs = totalMs;
  }

  #hasRoomFor({ id, owner, isRetry }: Job): boolean {
    const running = [...this.#running];
    if (running.length >= this.threadsMax || running.some(([job]) => job.id === id)) return false;
    if (isRetry) return !running.some(([job]) => job.isRetry);

    const firstTries = running.filter(([job]) => !job.isRetry);
    const quick = firstTries.filter(([, ms]) => ms < SLOW_MS);
    const countOwn = (jobs: typeof running) => jobs.filter(([job]) => job.owner === owner).length;
    return quick.length < this.#size && countOwn(quick) === 0 && countOwn(firstTries) < 2;
  }

  async #run(job: Job): Promise<void> {
    const grader = this.#idle.pop() ?? this.#makeGrader();
    this.#running.set(job, 0);
    await job.run(grader);

    this.#running.delete(job);
    this.#idle.push(grader);
    this.#usedAt = performance.now();
  }
}
