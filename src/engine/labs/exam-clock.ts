import { entryOf } from '../../kernel/records';
import type { Withheld } from '../../lab/grading/display';
import type { World } from '../../world/world';
import { DateWatch, siteDate } from '../clock/date-watch';
import type { EngineContext } from '../context';
import { examineeOf } from '../persistence/marks';
import { type Branch, isCopy } from '../replay/input-log';
import { finish } from './finish';

/**
 * An exam is a lab with a time limit that is graded at its end. Simulated time stops with the page and goes back with undo, so
 * an exam also ends by the real clock. That time is kept outside the world, and its end is logged like a press of Finish.
 */
export class ExamClock {
  readonly #engine: EngineContext;
  #wasRunning = false;
  #isStoreRead = false;
  #dateWatch: DateWatch | undefined;
  #logged: { readonly branch: Branch; readonly why: Withheld | undefined } | undefined;

  constructor(engine: EngineContext) {
    this.#engine = engine;
  }

  /** When the running exam ends, in ms since 1970. */
  get endsAt(): number | undefined {
    const { lab, persistence } = this.#engine;
    return lab !== null && this.isRunning && !this.#isPractice
      ? persistence.progress.examEnd(lab, this.#learner)
      : undefined;
  }

  get isRunning(): boolean {
    return this.#isExam && !this.#engine.world.lab?.handedIn;
  }

  /** An exam from a file or a link has only the simulated clock, and leaves this browser's own attempt alone. */
  get #isPractice(): boolean {
    return this.#isExam && isCopy(this.#engine.timeline.log.branch);
  }

  /** Grades given here would help an attempt that goes on elsewhere in this browser. */
  get withheld(): Withheld | undefined {
    const { world, labSession, persistence, timeline } = this.#engine;
    const { lab } = world;
    if (lab?.deadline === undefined || (labSession.lab?.id === lab.id && !this.#isExam)) return undefined;
    const isUnderWay = persistence.progress.hasExamAt(lab.id, Date.now());
    return isUnderWay && isCopy(timeline.log.branch) ? 'copy' : undefined;
  }

  /** `withheld` as the input log has it. The `lab` command goes by this, so that it answers the same in a replay. */
  get loggedWithheld(): Withheld | undefined {
    return this.#logged?.branch === this.#engine.timeline.log.branch ? this.#logged.why : undefined;
  }

  /** Whether going back to `world` would take back the finish of an exam. */
  forbids(world: World): boolean {
    const { lab } = this.#engine.world;
    return (
      this.#engine.policy.isFinishFinal &&
      lab?.handedIn !== undefined &&
      world.lab?.id === lab.id &&
      !world.lab.handedIn
    );
  }

  /** Starts the clock of a new attempt, ends an attempt whose time is up, and makes a finish final. */
  watch(): void {
    const { lab, world, loop, persistence } = this.#engine;
    const [isRunning, wasRunning] = [this.isRunning, this.#wasRunning];
    this.#wasRunning = isRunning;
    this.#dateWatch?.check();
    if (this.withheld !== this.loggedWithheld) void this.#engine.act(() => this.logWithheld());
    if (lab === null || !this.#isExam) return;
    const { progress, checkpoints } = persistence;
    if (isRunning && !wasRunning) loop.setSpeed(1);
    if (!this.#isStoreRead) {
      // The clock may have been started on an earlier visit.
      void persistence.restore(lab).then(() => {
        this.#isStoreRead = true;
      });
      return;
    }
    if (this.#isPractice) return;
    // A finished exam that this browser hasn't counted was sat at another computer.
    const isNew = isRunning ? this.endsAt === undefined : progress.sittings(lab, this.#learner) === 0;
    if (isNew) progress.countSitting(lab, this.#learner);

    if (isRunning) {
      const endsAt = this.endsAt ?? Date.now() + (world.lab?.deadline ?? 0) - world.now;
      progress.setExamEnd(lab, this.#learner, endsAt);
      if (isNew) void persistence.flush(lab);
      this.#dateWatch ??= new DateWatch((shift) => this.#shiftEnds(shift), siteDate);
      if (this.#isTimeUp() && !this.withheld) void finish(this.#engine);
      return;
    }
    if (this.withheld) return;
    checkpoints.discard((step) => this.forbids(step));
    progress.endExam(lab, this.#learner, Date.now());
    if (wasRunning) void persistence.flush(lab);
  }

  /** Ends an attempt whose time ran out while its lab was closed, without waiting for the run loop to notice. */
  async catchUp(): Promise<void> {
    const engine = this.#engine;
    if (!this.#isExam) return;

    await engine.persistence.restore(engine.lab);
    this.#isStoreRead = true;
    if (this.#isTimeUp()) await finish(engine);
  }

  /** Takes over the deadline and the count of sittings of an exam that was begun in another browser. */
  continueFrom({ endsAt, sittings = 1 }: { readonly endsAt?: number; readonly sittings?: number }): void {
    const { lab, persistence } = this.#engine;
    if (lab === null || !this.#isExam) return;

    const { progress } = persistence;
    const counts = entryOf(progress.marks, lab)?.sittings;
    if (sittings > progress.sittings(lab, this.#learner))
      progress.amend(lab, { sittings: { ...counts, [this.#learner]: sittings } });
    if (endsAt !== undefined) progress.setExamEnd(lab, this.#learner, endsAt);
  }

  logWithheld(): void {
    const { log } = this.#engine.timeline;
    const why = this.withheld;
    if (why === this.loggedWithheld) return;
    log.write({ kind: 'withhold', ...(why && { why }) });
    this.#logged = { branch: log.branch, why };
  }

  #isTimeUp(): boolean {
    return this.#dateWatch?.check() !== false && Date.now() >= (this.endsAt ?? Infinity);
  }

  #shiftEnds(shift: number): void {
    const { progress } = this.#engine.persistence;
    for (const [lab, { examEnds = {} }] of Object.entries(progress.marks))
      for (const [learner, end] of Object.entries(examEnds))
        if (end !== undefined) progress.setExamEnd(lab, learner, end + shift);
  }

  get #isExam(): boolean {
    const { world, labSession } = this.#engine;
    const { lab } = labSession;
    return (
      world.lab?.deadline !== undefined && lab?.id === world.lab.id && lab.display?.(world).gradeAfterRestart === true
    );
  }

  get #learner(): string {
    return examineeOf(this.#engine.persistence.learner, this.#engine.world);
  }
}
