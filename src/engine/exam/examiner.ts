import type { ExamProgress, ExamResult } from '../../lab/grading/exam';
import { scoreOf } from '../../lab/grading/score';
import type { World } from '../../world/world';
import type { EngineContext } from '../context';
import type { ExamRun } from './exam-run';
import type { WorkerPool } from './protocol';
import { AHEAD_MS_MAX, isSameCluster } from './same-cluster';
import type { ExamOrder } from './start-run';

/** The student has paused once no key was pressed and nothing has changed for this long. */
export const PAUSE_MS = 2_000;
/** Comparing worlds after every key would slow down typing. */
const WATCH_MS = 250;
/** How often the test is run ahead while the student does nothing, if the cluster keeps changing by itself. */
export const STARTS_MAX = 3;

export const NO_WORKERS: WorkerPool = { spareWorkers: 0, lease: () => ({ workers: [], release() {} }) };

/** The student's work at one moment. */
interface Work {
  readonly world: World;
  /** The lab, the branch of the timeline and the newest undo step. One of them changes with anything the student does. */
  readonly marks: readonly unknown[];
}

interface Ahead {
  readonly work: Work;
  readonly release: () => void;
  /** Set once the trials have begun. */
  run?: ExamRun;
  /** Whether its workers have ended. */
  isReleased?: true;
}

/** Runs the lab's test on a pool of workers, and begins before it is asked for: see README.md. */
export class Examiner {
  readonly #engine: EngineContext;
  readonly #pool: WorkerPool;
  #isVisible = true;
  #watchedAt = Number.NEGATIVE_INFINITY;
  /** The work as it has been since `#quietSince` or earlier. Only tracked while the goals are met. */
  #work: Work | undefined;
  #quietSince = 0;
  #starts = 0;
  #ahead: Ahead | undefined;

  constructor(engine: EngineContext, pool: WorkerPool) {
    this.#engine = engine;
    this.#pool = pool;
  }

  noteKey(): void {
    this.#quietSince = this.#engine.options.wallClock.now();
    this.#starts = 0;
    // Without cores of its own, a worker delays the terminal's answers.
    if (this.#pool.spareWorkers === 0 && !this.#ahead?.isReleased) this.#discard();
  }

  setVisible(isVisible: boolean): void {
    this.#isVisible = isVisible;
    if (isVisible || !this.#ahead || this.#ahead.isReleased) return;
    this.#discard();
    this.#starts--;
  }

  /** Discards what was computed for work that has changed, and starts again when the student pauses. */
  watch(): void {
    const now = this.#engine.options.wallClock.now();
    if (now < this.#watchedAt + WATCH_MS) return;
    this.#watchedAt = now;
    if (this.#ahead && !this.#isUsable(this.#ahead.work)) this.#discard();
    if (!this.#isTestDue) {
      this.#quietSince = now;
      return;
    }
    if (!this.#work || !this.#isCurrent(this.#work)) {
      if (!this.#work || !this.#hasSameMarks(this.#work)) this.#starts = 0;
      this.#work = this.#present;
      this.#quietSince = now;
    }
    const mayStart = this.#isVisible && !this.#ahead && this.#starts < STARTS_MAX;
    if (mayStart && now >= this.#quietSince + PAUSE_MS && !this.#isEngineBusy) this.#startAhead();
  }

  /** The test of the present world. It goes on from what was run ahead, if that still applies. */
  async examine(progress: ExamProgress): Promise<ExamResult> {
    const { wallClock } = this.#engine.options;
    const order = this.#order;
    if (!this.#ahead?.run || !this.#isUsable(this.#ahead.work)) this.#discard();
    const ahead = this.#ahead;
    this.#ahead = undefined;
    // The student has this work's result now, or has cancelled it.
    this.#work = this.#present;
    this.#starts = STARTS_MAX;
    if (ahead?.run) return ahead.run.finish(progress, wallClock).finally(ahead.release);
    if (!order) throw new Error('no lab is open');

    const { triesUnfinishedWork } = this.#engine.policy;
    const { examineNow } = await import('./start-run');
    return examineNow({ ...order, triesUnfinishedWork }, this.#pool, progress, wallClock);
  }

  get #isTestDue(): boolean {
    const { labSession, persistence, lab } = this.#engine;
    const { view } = labSession;
    if (!view || labSession.lab?.id !== lab || persistence.exam?.passed) return false;
    return !view.without?.exam && !view.gradeAfterRestart && scoreOf(view.goals, view.verdicts).passed;
  }

  get #isEngineBusy(): boolean {
    const { labSession, terminals, loop } = this.#engine;
    return labSession.isBusy || labSession.isTesting || terminals.working.length > 0 || loop.isInTurn;
  }

  get #present(): Work {
    const { world, labSession, timeline, persistence } = this.#engine;
    return { world, marks: [labSession.lab, timeline.log.branch, persistence.checkpoints.newest] };
  }

  get #order(): ExamOrder | undefined {
    const { world, labSession, persistence } = this.#engine;
    const lab = labSession.lab?.variantFor?.(world);
    const earlier = persistence.exam?.unscored ?? persistence.exam?.faults ?? [];
    return lab && { lab, world, earlier };
  }

  #hasSameMarks({ marks }: Work): boolean {
    return this.#present.marks.every((mark, at) => mark === marks[at]);
  }

  #isCurrent(work: Work): boolean {
    const { world } = this.#engine;
    // With the same random numbers to come, a race between two nodes has the same winner.
    const hasSameLuck = work.world.random.every((word, at) => word === world.random[at]);
    return this.#hasSameMarks(work) && hasSameLuck && isSameCluster(work.world, world);
  }

  #isUsable(work: Work): boolean {
    return this.#engine.world.now <= work.world.now + AHEAD_MS_MAX && this.#isCurrent(work);
  }

  #startAhead(): void {
    const order = this.#order;
    if (!order) return;
    this.#starts++;
    const lease = this.#pool.lease(Math.max(1, Math.min(this.#pool.spareWorkers, order.lab.exam.length)));
    const ahead: Ahead = {
      work: this.#present,
      release() {
        if (!ahead.isReleased) lease.release();
        ahead.isReleased = true;
      },
    };
    this.#ahead = ahead;
    const start = async () => {
      const { examineAhead } = await import('./start-run');
      if (!ahead.isReleased) ahead.run = await examineAhead(order, { workers: lease.workers, release: ahead.release });
    };
    start().catch((error: unknown) => this.#engine.reportFailure(error));
  }

  #discard(): void {
    this.#ahead?.release();
    this.#ahead = undefined;
  }
}
