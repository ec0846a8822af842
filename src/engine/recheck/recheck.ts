import { entryOf } from '../../kernel/records';
import { awaitsGrading } from '../../lab/grading/display';
import type { EngineContext } from '../context';
import { isOutdated } from '../exam/tested-work';
import { earlierAttemptId } from '../persistence/earlier-input';
import { type Branch, isUntouched } from '../replay/input-log';
import type { RecheckRecord, Shortfall } from './finding';
import type { Rechecker, RecheckOrder } from './order';

const shortfallOf = (record: RecheckRecord | undefined): Shortfall | null =>
  !record || record.finding === 'verified' || record.finding === 'unknown' ? null : record.finding;

/** Decides when the open lab's stored work is replayed, and keeps the finding in the lab's mark. */
export class Recheck {
  readonly #engine: EngineContext;
  readonly #rechecker: Rechecker | undefined;
  readonly #attempts = new WeakMap<Branch, string | null>();
  /** A check that broke is tried again at the next visit, not in a loop. */
  readonly #broken = new Set<string>();
  #running: { readonly attempt: string; readonly controller: AbortController } | undefined;

  constructor(engine: EngineContext, rechecker?: Rechecker) {
    this.#engine = engine;
    this.#rechecker = rechecker;
  }

  /** What the student has yet to read. */
  get notice(): Shortfall | null {
    const record = this.#record;
    return record?.isRead ? null : shortfallOf(record);
  }

  markRead(): void {
    const { lab, persistence } = this.#engine;
    const record = this.#record;
    if (lab !== null && record) persistence.progress.amend(lab, { recheck: { ...record, isRead: true } });
    this.#engine.wake();
  }

  /** Begins a check if one is due, and ends that of work which is no longer open. */
  watch(): void {
    const attempt = this.#attempt;
    if (this.#running?.attempt !== attempt) this.cancel();
    if (attempt === null || !this.#rechecker || this.#running || this.#broken.has(attempt) || !this.#mayBegin) return;

    const record = this.#record;
    const verdicts = this.#engine.labSession.view?.verdicts ?? [];
    const met = verdicts.flatMap(({ goal, verdict }) => (verdict === 'met' ? goal : []));
    const goals = [...new Set([...(record?.goals ?? []), ...met])];
    // A replay that has gone astray shows it only once a goal depends on the difference.
    const isVerified = record?.finding === 'verified' || record?.finding === 'other-start';
    const isDue = !record || (isVerified && goals.length > record.goals.length);
    if (isDue) void this.#check(this.#rechecker, { attempt, goals }, !record);
  }

  cancel(): void {
    this.#running?.controller.abort();
    this.#running = undefined;
  }

  get #attempt(): string | null {
    const { lab, timeline } = this.#engine;
    const { log } = timeline;
    if (lab === null) return null;

    if (!this.#attempts.has(log.branch)) {
      const { origin } = log.branch;
      this.#attempts.set(log.branch, 'from' in origin ? earlierAttemptId(origin.from) : null);
    }
    return this.#attempts.get(log.branch) ?? null;
  }

  get #record(): RecheckRecord | undefined {
    const { lab, persistence } = this.#engine;
    const record = entryOf(persistence.progress.marks, lab ?? '')?.recheck;
    return record?.attempt === this.#attempt ? record : undefined;
  }

  get #mayBegin(): boolean {
    const { lab, labSession, persistence, policy, terminals, timeline } = this.#engine;
    const { view } = labSession;
    if (view?.id !== lab || view.verdicts.length === 0 || !persistence.isRestored) return false;
    // The finding depends on the verdicts, which an exam withholds.
    if (awaitsGrading(view) || !policy.showsResult || policy.delivery !== 'local') return false;

    return !labSession.isBusy && terminals.working.length === 0 && !isUntouched(timeline.log.branch);
  }

  async #check(rechecker: Rechecker, subject: Omit<RecheckRecord, 'finding'>, withTest: boolean): Promise<void> {
    const engine = this.#engine;
    const { attempt } = subject;
    const lab = engine.lab ?? '';
    const controller = new AbortController();
    const isWanted = () => !controller.signal.aborted && this.#attempt === attempt;
    this.#running = { attempt, controller };

    try {
      const order = await this.#orderFor(lab, withTest);
      const finding = isWanted() && (await rechecker(order, controller.signal));
      const isRead = this.#record?.finding === finding ? this.#record.isRead : undefined;
      if (finding && isWanted()) engine.persistence.progress.amend(lab, { recheck: { ...subject, finding, isRead } });
    } catch {
      // The student didn't ask for this check. *Hand in* makes the same replay, and reports its errors.
      if (isWanted()) this.#broken.add(attempt);
    }
    if (this.#running?.controller === controller) this.#running = undefined;
    engine.wake();
  }

  async #orderFor(lab: string, withTest: boolean): Promise<RecheckOrder> {
    const { labSession, persistence } = this.#engine;
    const { catalogue } = labSession;
    const stem = lab.slice(0, lab.indexOf('@') + 1);
    const summaries = stem === '' ? [] : catalogue.labs.filter(({ id }) => id.startsWith(stem));
    const versions = await Promise.all(
      summaries.map(async (summary) => ({ summary, files: (await catalogue.files?.(summary.id)) ?? {} })),
    );

    const { world, closedWorld, moment } = await persistence.snapshot();
    const { exam, checkpoints } = persistence;
    const test = withTest && exam && !isOutdated(exam, checkpoints) ? exam : null;
    return { world, closedWorld, moment, test, versions };
  }
}
