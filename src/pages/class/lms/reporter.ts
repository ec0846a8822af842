import type { ExamState } from '../../../engine/class/hand-in';
import type { Refusal } from '../../../engine/class/refusal';
import type { LmsPage } from '../../student/classroom/lms-link';
import { bestOf, type Grade, gradeOf, type Lms, type Receipt } from './lms';

export interface Standing {
  readonly best: Grade | null;
  readonly receipt: Receipt;
  readonly exam?: ExamState;
  /** Why the present work was not reported. */
  readonly refused?: Refusal;
}

/** Keeps the best result of a session, and sends it until the LMS confirms it. */
export class Reporter {
  /** The LMS has work that this browser lacks. Only a better grade may replace it. */
  hasOtherWork = false;
  readonly #lms: Lms;
  #best: Grade | null;
  #code: string | null;
  #latest: string | undefined;
  #exam: ExamState | undefined;
  #receipt: Receipt = { isResumable: true, isReported: true, isConfirmed: true };
  #isEnded = false;

  constructor(lms: Lms) {
    this.#lms = lms;
    this.#best = lms.best;
    this.#code = lms.code;
    this.#latest = lms.latest;
  }

  get isEnded(): boolean {
    return this.#isEnded;
  }

  /** `final`: the learner hands in. Rejects with LmsError. */
  async report(page: LmsPage, final: boolean, rehearsed = final): Promise<Standing> {
    const handed = await page.handIn(rehearsed);
    // In these two cases the work is the student's own, and only its replay is in doubt.
    if (handed?.refused && !['time', 'unverified'].includes(handed.refused.reason))
      return { ...(await this.send(final)), refused: handed.refused };
    if (!handed) return this.send(final);

    const counts = this.#counts(gradeOf(handed.score));
    if (!counts && (!handed.exam || this.hasOtherWork)) return this.send(final);

    if (counts) {
      this.#best = bestOf(gradeOf(handed.score), this.#best);
      this.#code = handed.code;
    }
    this.#latest = counts ? undefined : handed.code;
    this.#exam = handed.exam;
    this.#receipt = { ...this.#receipt, isConfirmed: false };
    const standing = await this.send(final);
    // A rehearsal drops the times of single keys, which make up most of a code.
    const isShortest = rehearsed || handed.exam === 'running';
    return standing.receipt.isResumable || isShortest ? standing : this.report(page, final, true);
  }

  /** Sends the best result if it is unconfirmed or final. Rejects with LmsError. */
  async send(final: boolean): Promise<Standing> {
    if (this.#best && this.#code && (final || !this.#receipt.isConfirmed) && !this.#isEnded) {
      this.#receipt = { ...this.#receipt, isConfirmed: false };
      const report = { grade: this.#best, code: this.#code, latest: this.#latest, exam: this.#exam };
      this.#receipt = await this.#lms.report(report, final);
    }
    return { best: this.#best, receipt: this.#receipt, exam: this.#exam };
  }

  async end(): Promise<void> {
    if (this.#isEnded) return;
    await this.#lms.end();
    this.#isEnded = true;
  }

  #counts(grade: Grade): boolean {
    const best = bestOf(grade, this.#best);
    const isBest = (other: Grade | null) => other?.percent === best.percent && other.passed === best.passed;
    return !isBest(this.#best) || (isBest(grade) && !this.hasOtherWork);
  }
}
