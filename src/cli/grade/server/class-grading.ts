import { gradebookOf } from '../../../classroom/gradebook/gradebook';
import { gradeEntries } from '../../../classroom/gradebook/member-grades';
import { recordEntry } from '../../../classroom/grades/grade-records';
import { confirmedInheritance, inheritedEntries } from '../../../classroom/grades/inherited';
import { GRADED_THROUGH } from '../../../classroom/grades/keys';
import { servedExamChanges } from '../../../classroom/grades/served-exams';
import { sittingsWithoutResult, summariesIn } from '../../../classroom/grades/sitting-results';
import { DEFAULT_LIMIT_SECONDS, isDue, limitFor, withOutcome } from '../../../classroom/roster/pending';
import type { Submission } from '../../../classroom/roster/submissions';
import { isPracticeLab } from '../../../drills/practice-lab';
import type { Catalogue } from '../../../lab/catalogue';
import type { Grader, Outcome } from '../graders';
import type { LabGrading } from '../lab-grading';
import { ClassCopy, type StoredResult } from './class-copy';
import type { ClassSource } from './class-source';
import { GraderPool, type Job } from './grader-pool';
import { changedSummaries, resultOfSitting } from './sitting-summaries';

const POLL_MS = 250;
/** A correction arrives as several entries. Students aren't told the grades of the states in between. */
const CORRECTION_MS = 1_500;
/** A large gradebook takes a while to compute, so the next one waits this many times as long. */
const TELLING_PAUSE_FACTOR = 10;

interface Replay extends Job {
  /** The result's. */
  readonly digest: string;
  /** The time limit. */
  readonly seconds: number;
}

interface Options {
  /** How many results are graded at once. */
  readonly jobs?: number;
  /** The digests of results that were being graded when an earlier grading process died. */
  readonly suspects?: readonly string[];
}

/** Grades whatever the class file has no record of, and tells the students. All its progress is in that file. */
export class ClassGrading {
  readonly #source: ClassSource;
  readonly #catalogue: Catalogue;
  readonly #copy: ClassCopy;
  readonly #pool: GraderPool;
  readonly #suspects: readonly string[];
  /** A crash may be the computer's fault, so each is tried once more after every start. */
  readonly #retriedCrashes = new Set<string>();
  readonly #due = new Set<Replay>();
  #submissions: Submission[] = [];
  #labs: LabGrading[] = [];
  #isStale = true;
  #isTold = false;
  #tellAt = 0;
  #wake = () => {};

  constructor(
    source: ClassSource,
    catalogue: Catalogue,
    makeGrader: () => Grader,
    { jobs = 1, suspects = [] }: Options = {},
  ) {
    this.#source = source;
    this.#catalogue = catalogue;
    this.#copy = new ClassCopy(source, catalogue);
    this.#pool = new GraderPool(makeGrader, jobs);
    this.#suspects = suspects;
  }

  /** Goes on until the process ends. After an error, such as a full disk, it tries again. */
  async run(onError: (error: unknown) => void): Promise<never> {
    for (;;) {
      try {
        await this.#advance();
        if (performance.now() > Math.max(this.#tellAt, this.#copy.labsChangedAt + CORRECTION_MS)) await this.#tell();
      } catch (error) {
        onError(error);
      }
      await this.#pause();
    }
  }

  /** Returns once everything that the class file has is graded and told. */
  async settle(): Promise<void> {
    do {
      await this.#advance();
      if (this.#pool.isBusy) await this.#pause();
    } while (this.#pool.isBusy || this.#isStale);
    await this.#tell();
  }

  #pause(): Promise<void> {
    return new Promise((resolve) => {
      this.#wake = resolve;
      setTimeout(resolve, POLL_MS);
    });
  }

  async #advance(): Promise<void> {
    if (await this.#copy.update()) this.#isStale = true;
    await this.#followExams();
    if (this.#isStale) await this.#plan();
    this.#dispatch();
    await this.#copy.save();
    await this.#followSittings();
  }

  async #followExams(): Promise<void> {
    const { entries, results } = this.#copy;
    for (const entry of servedExamChanges(entries, await this.#source.exams(), results.values())) {
      this.#copy.write(...entry);
      this.#isStale = true;
    }
  }

  async #followSittings(): Promise<void> {
    const { entries } = this.#copy;
    for (const entry of await changedSummaries(this.#source, entries)) {
      this.#copy.write(...entry);
      this.#isStale = true;
    }
    await this.#copy.save();

    // A whole class ends at once. Making all of its results first would keep the first students waiting.
    const until = performance.now() + POLL_MS;
    const unmade = sittingsWithoutResult(entries);
    if (unmade.length === 0) return;

    let queued = this.#countQueuedExaminees();
    for (const summary of unmade) {
      if (queued >= this.#pool.threadsMax) return;

      const { id, input, student, lab, refused } = summary;
      const work = refused && this.#retriedCrashes.has(id) ? undefined : await this.#source.workOf(id, input);
      if (!work) continue;

      const { entry, text } = await resultOfSitting(summary, work, this.#catalogue);
      await (text ? this.#source.addSittingResult(student, lab, text, entry) : this.#source.saveEntries([entry]));
      if (refused) this.#retriedCrashes.add(id);
      this.#isStale = true;
      queued++;
      if (performance.now() > until) return;
    }
  }

  #countQueuedExaminees(): number {
    const made = new Set(summariesIn(this.#copy.entries).map(({ counted }) => counted));
    const queued = [...this.#due].filter(({ digest, isRetry }) => made.has(digest) && !isRetry);
    return new Set(queued.map(({ owner }) => owner)).size;
  }

  #dispatch(): void {
    this.#pool.offer([...this.#due], () => {
      this.#dispatch();
      this.#wake();
    });
  }

  async #plan(): Promise<void> {
    const { entries, records, results, lastResult } = this.#copy;
    const labs = new Map<string, LabGrading | undefined>();
    for (const { label } of results.values()) labs.set(label.lab, await this.#copy.lab(label.lab));
    for (const entry of inheritedEntries(entries)) this.#copy.write(...entry);

    const jobs = new Map<string, Replay>();
    let through = lastResult;
    this.#submissions = [];
    this.#labs = [...labs.values()].filter((lab) => lab !== undefined);
    for (const result of results.values()) {
      const { place, label } = result;
      const lab = labs.get(label.lab);
      const filed = { source: String(place), text: '', label };
      const submission = lab ? records.applyTo(filed, lab.basis) : filed;
      this.#submissions.push(submission);

      const job = lab && this.#jobFor(result, submission, lab);
      if (job) jobs.set(job.id, job);
      if (job && !job.isRetry && typeof place === 'number') through = Math.min(through, place - 1);
    }

    this.#due.clear();
    for (const job of inTurns([...jobs.values()])) this.#due.add(job);
    if (through > Number(entries.get(GRADED_THROUGH) ?? 0)) this.#copy.write(GRADED_THROUGH, String(through));
    this.#isStale = false;
    this.#isTold = false;
  }

  #jobFor(result: StoredResult, submission: Submission, { task, basis }: LabGrading): Replay | undefined {
    const { digest, sender, name } = result.label;
    const id = `${digest} ${basis.print}`;
    const hasCrashed = submission.refused?.reason === 'crash' && !this.#retriedCrashes.has(id);
    if (!isDue(submission) && !hasCrashed) return undefined;

    const seconds = limitFor(submission, DEFAULT_LIMIT_SECONDS);
    const run = async (grader: Grader) => {
      const outcome = await this.#copy
        .textOf(result)
        .then((text) => grader.grade({ ...task, text }, seconds))
        .catch((error: Error): Outcome => ({ refused: { reason: 'crash', about: error.message } }));

      this.#copy.write(...recordEntry(digest, withOutcome(submission, outcome, seconds), basis));
      if (hasCrashed) this.#retriedCrashes.add(id);
      for (const job of this.#due) if (job.id === id) this.#due.delete(job);
      this.#isStale = true;
    };
    const isRetry = hasCrashed || submission.pending !== undefined || this.#suspects.includes(digest);
    return { id, digest, seconds, owner: sender ?? name, isRetry, run };
  }

  async #tell(): Promise<void> {
    if (this.#isTold) return;

    const { entries, course, assignableLabs } = this.#copy;
    const began = performance.now();
    for (const entry of confirmedInheritance(this.#submissions, entries)) this.#copy.write(...entry);

    const gradebook = gradebookOf(this.#submissions, entries, course, [...this.#labs, ...assignableLabs], {
      isPracticeLab,
    });
    for (const entry of gradeEntries(gradebook, entries)) this.#copy.write(...entry);
    this.#tellAt = began + TELLING_PAUSE_FACTOR * (performance.now() - began);
    this.#isTold = true;
    await this.#copy.save();
  }
}

/**
 * Everybody's newest result comes before anybody's second newest. Longer tries come last, or a result that another's crash has
 * interrupted would wait for them.
 */
function inTurns(jobs: readonly Replay[]): Replay[] {
  return [...Map.groupBy(jobs, ({ owner }) => owner).values()]
    .flatMap((own) => [...own.reverse().entries()])
    .sort(([turnOfA, a], [turnOfB, b]) => a.seconds - b.seconds || turnOfA - turnOfB)
    .map(([, job]) => job);
}
