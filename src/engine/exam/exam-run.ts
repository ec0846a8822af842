import type { Lab, Trial } from '../../lab/format/model';
import type { Played } from '../../lab/grading/disasters/stages';
import { unlockedTrials } from '../../lab/grading/disasters/stages';
import { type ExamProgress, type ExamResult, examResult, explained } from '../../lab/grading/exam';
import { type Attempt, attemptTrial, type TriedTrial } from '../../lab/grading/trial';
import type { World } from '../../world/world';
import type { WallClock } from '../clock/wall-clock';
import { loadCodeOf } from './load-code';
import type { ExamWorker, TrialOutcome } from './protocol';

const POLL_MS = 25;

/** The trials of one exam, shared among workers. The result doesn't depend on how many there are, or on who runs which. */
export class ExamRun {
  readonly #lab: Lab;
  readonly #examined: World;
  readonly #earlier: readonly Played[];
  /** The indexes of the trials that this test plays. In a staged lab, more are added as disasters are survived. */
  #unlocked: number[] = [];
  /** Those that nobody has taken. */
  readonly #waiting: number[] = [];
  readonly #outcomes = new Map<number, TrialOutcome>();
  /** What the student has not been told yet. */
  readonly #news: { readonly attempt?: Attempt; readonly tried?: TriedTrial }[] = [];

  /** `earlier` has the results of the last test. */
  constructor(lab: Lab, examined: World, earlier: readonly Played[]) {
    this.#lab = lab;
    this.#examined = examined;
    this.#earlier = earlier;
    this.#unlock();
  }

  /** The trials that failed last time come first. Then come the promises, which take longest. */
  #unlock(): void {
    const { exam } = this.#lab;
    const results = [...this.#outcomes.values()].map(({ explained }) => explained);
    const unlocked = unlockedTrials(exam, this.#earlier, results).map((trial) => exam.indexOf(trial));

    const rank = (index: number) => {
      const { id, promise } = exam[index] as Trial;
      const hasFailed = this.#earlier.some((result) => result.id === id && result.verdict !== 'passed');
      return hasFailed ? 0 : promise ? 1 : 2;
    };
    const added = unlocked.filter((index) => !this.#unlocked.includes(index));
    this.#waiting.push(...added.sort((a, b) => rank(a) - rank(b)));
    this.#unlocked = unlocked;
  }

  /** Has a worker run trials until none is waiting. One that fails leaves its trial to `finish`, which reports errors. */
  async employ(ask: ExamWorker, isOpen = false): Promise<void> {
    const { id, files } = this.#lab;
    if (!isOpen && 'error' in (await ask({ open: { lab: id, files, world: this.#examined } }))) return;
    for (let trial = this.#waiting.shift(); trial !== undefined; trial = this.#waiting.shift()) {
      const { outcome } = await ask({ trial }, (tried) => this.#news.push({ tried }));
      if (!outcome) return void this.#waiting.unshift(trial);
      this.#record(trial, outcome);
    }
  }

  /** Runs trials in this thread too, until all have ended. What `progress` throws cancels that. */
  async finish(progress: ExamProgress, wallClock: WallClock): Promise<ExamResult> {
    let done = 0;
    const report = async () => {
      do {
        const { attempt, tried } = this.#news.shift() ?? {};
        await loadCodeOf((attempt ?? tried)?.moments ?? []);
        if (attempt) done++;
        await progress(done, this.#unlocked.length, attempt, tried);
      } while (this.#news.length > 0);
    };

    await report();
    while (done < this.#unlocked.length) {
      const trial = this.#waiting.shift();
      if (trial !== undefined) await this.#runHere(trial, report);
      else if (this.#news.length === 0) await wallClock.sleep(POLL_MS).done;
      await report();
    }
    return examResult(this.#unlocked.map((index) => (this.#outcomes.get(index) as TrialOutcome).explained));
  }

  async #runHere(trial: number, report: () => Promise<void>): Promise<void> {
    const attempt = await attemptTrial(this.#lab.exam[trial] as Trial, this.#examined, {
      progress: (tried) => {
        if (tried) this.#news.push({ tried });
        return report();
      },
    });
    this.#record(trial, { attempt, explained: await explained(attempt) });
  }

  #record(trial: number, outcome: TrialOutcome): void {
    this.#outcomes.set(trial, outcome);
    this.#news.push({ attempt: outcome.attempt });
    this.#unlock();
  }
}
