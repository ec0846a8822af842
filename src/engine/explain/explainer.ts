import { readTaskKey } from '../../drills/tasks/key';
import type { Explanation } from '../../explain/explanation';
import { firstRung, isCauseKnown, rungsOf } from '../../explain/ladder';
import { forOpenShells } from '../../explain/open-shells';
import { withoutRepair } from '../../explain/without-repair';
import type { Lab } from '../../lab/format/model';
import { sittingOf } from '../../lab/format/sitting-key';
import { isResultSubject, TEST_HINTS, WORK_HINTS } from '../../lab/grading/hint';
import { waitAdvice } from '../../lab/grading/hint-to-wait';
import { withoutSessions } from '../../simulation/simulation';
import type { World } from '../../world/world';
import type { EngineContext } from '../context';
import type { ExplainerPort, Hint } from '../ports';
import { type Branch, branchesOf, type Moment } from '../replay/input-log';
import { stageOf } from '../replay/stage-of';
import { sameExceptTime } from '../timeline/checkpoints';
import { CauseRecord, finishedWorkId } from './cause-record';
import { gradedWork } from './graded-work';
import type { ExplainOrder, OrderedQuestion } from './order';
import { questionFor } from './questions';
import type { ExplainReport } from './report';

/** The hints for one goal, or for the failed test. */
interface Ladder {
  readonly question: OrderedQuestion;
  readonly first: Hint;
  /** How many rungs were asked for. */
  shown: number;
  /** Undo, a reset or another lab begins a new branch, of which the ladder says nothing. */
  readonly branch: Branch;
  /** The newest undo step when it was made. A newer one means that the student has changed something. */
  readonly change: unknown;
  /** The latest test's result, as of the work that it explains. */
  exam: unknown;
  readonly withholdsRepair: boolean;
  /** The id under which its causes are recorded, if it is about a goal of finished work. */
  readonly work?: string;
  progress?: Hint['progress'];
  explanation?: Explanation | null;
  isFinal?: boolean;
  isSolved?: boolean;
  /** The search ended with an internal error. Asking again starts another. */
  hasFailed?: boolean;
}

interface Search {
  readonly id: number;
  readonly ladder: Ladder;
  readonly lab: Lab;
  readonly isForTerminal: boolean;
}

/** A class may sit its exam again, so the result tells causes but no commands. A drill's repair is shown anyway. */
function withholdsRepair({ files, gradeAfterRestart }: Lab, key: string | null): boolean {
  const tasks = readTaskKey(files)?.tasks;
  if (tasks) return tasks.some(({ solution }) => solution.length === 0);

  return gradeAfterRestart && sittingOf(key) !== undefined;
}

function asTypedNow(hint: Hint, world: World): Hint {
  if (!hint.type) return hint;
  const [type = null, ...thenType] = forOpenShells([hint.type, ...(hint.thenType ?? [])], world);
  const cards = hint.cards?.map(({ repair, ...card }) => ({
    ...card,
    repair: repair && { ...repair, commands: forOpenShells(repair.commands, world) },
  }));
  return { ...hint, type, thenType, cards };
}

/** Gives hints with a card about the student's own work. Where no cause is known, the author's hints are used as they are. */
export class Explainer implements ExplainerPort {
  readonly #ladders = new Map<string, Ladder>();
  readonly #record: CauseRecord;
  #search: Search | undefined;
  /** In a result, the cause that was asked for last goes first. These searches start again after it. */
  readonly #queued = new Map<Ladder, Search>();
  #searches = 0;
  #waiting: (() => void)[] = [];

  constructor(private readonly engine: EngineContext) {
    this.#record = new CauseRecord(engine);
  }

  withHints(authored: readonly Hint[]): readonly Hint[] {
    this.#forgetOutdated();
    if (this.#ladders.size === 0 && !authored.some(({ type }) => type)) return authored;
    return [
      ...authored.filter(({ goal }) => !this.#ladders.has(goal)),
      ...[...this.#ladders.values()].flatMap((ladder) => this.#rungs(ladder)),
    ].map((hint) => asTypedNow(hint, this.engine.world));
  }

  async hint(lab: Lab, wanted: string | null, step: number, isForTerminal: boolean): Promise<Hint | null> {
    const { engine } = this;
    const { world, labSession } = engine;
    const asked = this.#canExplain && (await questionFor(lab, this.#gradedWorld, engine.persistence.exam, wanted));
    if (!asked) return isResultSubject(wanted) ? null : labSession.hint(world, wanted, step);
    if (world.lab?.handedIn && !isResultSubject(wanted)) return labSession.hint(world, wanted, step);

    const { subject: goal, question } = asked;
    // A card would tell of the cluster as it will be, which the student doesn't see yet.
    if (lab.hasHints && !isResultSubject(goal) && (await waitAdvice(lab, world, goal))) {
      if (this.#search && this.#search.ladder === this.#ladders.get(goal)) this.cancel();
      this.#ladders.delete(goal);
      return labSession.hint(world, goal, step);
    }
    this.#forgetOutdated();
    if (world.lab?.handedIn) await this.#restore(lab);

    const known = this.#ladders.get(goal);
    // The author's hint has taken over, and goes on to its command.
    if (!known && step > 1 && labSession.view?.hints.some((hint) => hint.goal === goal))
      return labSession.hint(world, goal, step);

    const isCurrent = known && !known.hasFailed && !this.#isStale(known);
    const ladder = isCurrent ? known : await this.#begin(lab, goal, question);
    ladder.shown = Math.max(ladder.shown, step + 1);
    if (step > 0) await this.#searchFor(ladder, lab, step, isForTerminal);
    else if (!isCurrent) this.prepare(lab);
    engine.wake();

    if (step > 0 && ladder.isFinal && !isCauseKnown(ladder) && !isResultSubject(goal)) {
      const authored = await labSession.hint(engine.world, goal, step);
      if (authored && this.#ladders.delete(goal)) return authored;
    }
    const rungs = this.#rungs(ladder);
    return rungs[step] ?? rungs.at(-1) ?? null;
  }

  /** Has the page's worker replay the work up to a moment, so that the next search begins there. */
  prepare(lab: Lab, moment = this.#moment): void {
    const { options } = this.engine;
    if (options.searchesInPage && !this.#search && this.#canExplain)
      options.emit({ kind: 'explain.order', id: ++this.#searches, order: this.#orderFor(lab, moment) });
  }

  receive(id: number, report: ExplainReport): void {
    const ladder = this.#search?.id === id && this.#search.ladder;
    if (!ladder) return;
    if ('error' in report) this.engine.reportFailure(new Error(report.error));
    if ('done' in report) ladder.progress = report;
    else Object.assign(ladder, 'error' in report ? { hasFailed: true, isFinal: true } : report);

    // The student can read the browser's storage, so a withheld repair must not get there.
    if (ladder.withholdsRepair && ladder.explanation) ladder.explanation = withoutRepair(ladder.explanation);

    const { work, first, explanation, isFinal = false } = ladder;
    if (work && explanation && 'explanation' in report) this.#record.keep({ work, first, explanation, isFinal });

    if (isFinal) {
      this.#search = undefined;
      const [next] = this.#queued.values();
      if (next) this.#start(next.ladder, next.lab, next.isForTerminal);
    }
    this.#changed();
  }

  cancel(onlyForTerminal = false): void {
    const search = this.#search;
    if (!search || (onlyForTerminal && !search.isForTerminal)) return;
    this.#search = undefined;
    // The cause may be known already, and only its repair be open.
    for (const ladder of [search.ladder, ...this.#queued.keys()]) ladder.shown = isCauseKnown(ladder) ? 2 : 1;
    this.#queued.clear();
    this.engine.options.emit({ kind: 'explain.order', id: search.id, order: null });
    this.#changed();
  }

  /** The present world as it was last graded, if only time has passed since. Its checks needn't be run again. */
  get #gradedWorld(): World {
    const { world, labSession } = this.engine;
    const graded = labSession.graded?.world;
    return graded && graded.lab === world.lab && sameExceptTime(graded, world) ? graded : world;
  }

  /** All of a new ladder but its first rung. */
  #ladderFor(lab: Lab, question: OrderedQuestion): Omit<Ladder, 'first'> {
    const { engine } = this;
    const { timeline, persistence } = engine;
    const isGoal = question !== 'first' && 'goal' in question;

    return {
      question,
      branch: timeline.log.branch,
      change: persistence.checkpoints.newest,
      exam: persistence.exam,
      shown: 1,
      withholdsRepair: withholdsRepair(lab, engine.lab),
      work: isGoal ? finishedWorkId(lab, engine, this.#moment) : undefined,
    };
  }

  /** Shows the causes that an earlier visit has found in this finished work. */
  async #restore(lab: Lab): Promise<void> {
    const id = finishedWorkId(lab, this.engine, this.#moment);

    for (const found of id ? await this.#record.of(id) : []) {
      const { goal } = found.first;
      if (this.#ladders.has(goal) || !(found.isFinal || isCauseKnown(found))) continue;

      const ladder = this.#ladderFor(lab, { goal: found.explanation.subject.id });
      // The student may have undone the grading while the record was read.
      if (ladder.work === id) this.#ladders.set(goal, { ...ladder, ...found, shown: 2 });
    }
  }

  async #begin(lab: Lab, goal: string, question: OrderedQuestion): Promise<Ladder> {
    const replaced = this.#ladders.get(goal);
    const ladder = { ...this.#ladderFor(lab, question), first: await firstRung(lab, this.#gradedWorld, goal) };

    // A second click while the first rung was made must not replace a ladder that is being climbed by now.
    const begun = this.#ladders.get(goal);
    if (begun && begun !== replaced && begun.branch === ladder.branch && !this.#isStale(begun)) return begun;

    this.#ladders.set(goal, ladder);
    return ladder;
  }

  /** Resolves when a rung is known, or the search is cancelled. */
  async #searchFor(ladder: Ladder, lab: Lab, step: number, isForTerminal: boolean): Promise<void> {
    const isKnown = () => ladder.isFinal || (step === 1 && isCauseKnown(ladder));
    if (isKnown()) return;

    if (this.#search?.ladder !== ladder) {
      if (isResultSubject(ladder.first.goal)) this.#postpone();
      this.#start(ladder, lab, isForTerminal);
    }
    while (!isKnown() && (this.#search?.ladder === ladder || this.#queued.has(ladder))) await this.#nextChange();
  }

  #postpone(): void {
    const search = this.#search;
    // A ladder that has been replaced needs no answer any more.
    if (!search || this.#ladders.get(search.ladder.first.goal) !== search.ladder) return;

    this.#search = undefined;
    search.ladder.progress = undefined;
    this.#queued.set(search.ladder, search);
    this.engine.options.emit({ kind: 'explain.order', id: search.id, order: null });
  }

  #nextChange(): Promise<void> {
    return new Promise((resolve) => this.#waiting.push(resolve));
  }

  /** `lab hint` asks in the middle of a turn. Only the lines matter, so the moment needn't be exact. */
  get #moment(): Moment {
    const { world, timeline } = this.engine;
    const { branch } = timeline.log;
    return { branch, entries: branch.entries.length, time: world.now };
  }

  /** Of work that began in a file, the lines are not known. */
  get #canExplain(): boolean {
    const [{ origin }] = branchesOf(this.#moment);
    return 'start' in origin;
  }

  #orderFor({ id, files }: Lab, moment: Moment): ExplainOrder {
    const { world, lab } = this.engine;
    return { lab: lab ?? id, files, moment, begun: world.lab?.begun, seed: world.lab?.seed ?? 1 };
  }

  #start(ladder: Ladder, lab: Lab, isForTerminal: boolean): void {
    const { engine } = this;
    const { options } = engine;
    this.#queued.delete(ladder);
    this.cancel();
    const id = ++this.#searches;
    this.#search = { id, ladder, lab, isForTerminal };
    ladder.progress = undefined;
    const search = { question: ladder.question, present: withoutSessions(gradedWork(engine.world)) };
    const order = { ...this.#orderFor(lab, this.#moment), search };
    if (options.searchesInPage) options.emit({ kind: 'explain.order', id, order });
    else void this.#runHere(id, order);
    engine.wake();
  }

  async #runHere(id: number, order: ExplainOrder): Promise<void> {
    const { engine } = this;
    const { runOrder } = await import('./run-order');
    await runOrder(order, stageOf(engine, engine.options.factory), async (report) => {
      this.receive(id, report);
      if (!('done' in report)) return;
      await engine.options.wallClock.yieldToEventLoop();
      if (this.#search?.id !== id) throw new Error('the search was cancelled');
    });
  }

  #isStale({ change }: Ladder): boolean {
    return !this.engine.world.lab?.handedIn && change !== this.engine.persistence.checkpoints.newest;
  }

  #rungs(ladder: Ladder): Hint[] {
    const rungs = rungsOf(ladder.first, ladder).slice(0, ladder.shown);
    return this.#isStale(ladder) ? rungs.map((rung) => ({ ...rung, isStale: true })) : rungs;
  }

  /** Undoing an experiment leads back to the work that was tested, so that test's cards still apply. */
  #outlastsUndo(goal: string, { change, work }: Ladder): boolean {
    const { exam, checkpoints } = this.engine.persistence;
    return isResultSubject(goal) && !work && exam !== null && checkpoints.all.some((step) => step === change);
  }

  #forgetOutdated(): void {
    const { timeline, labSession, persistence } = this.engine;
    const isMet = (id: string) =>
      labSession.view?.verdicts.some(({ goal, verdict }) => goal === id && verdict === 'met');
    for (const [goal, ladder] of this.#ladders) {
      if (goal !== TEST_HINTS && !this.#isStale(ladder)) ladder.exam = persistence.exam;

      // A cause stays while its repair is typed, until that is tested. A mere pointer goes with the next change.
      const isSpent = this.#isStale(ladder) && (ladder.shown === 1 || isMet(goal));
      const isOver = ladder.exam !== persistence.exam || (goal !== TEST_HINTS && isSpent);
      const isWithheld = isResultSubject(goal) && !this.engine.policy.offersCauses;
      const isSuperseded = goal === WORK_HINTS && this.engine.world.lab?.handedIn;
      const isOfThisWork = ladder.branch === timeline.log.branch || this.#outlastsUndo(goal, ladder);
      if (!isOver && !isWithheld && !isSuperseded && isOfThisWork) continue;
      this.#queued.delete(ladder);
      if (this.#search?.ladder === ladder) this.cancel();
      this.#ladders.delete(goal);
    }
  }

  #changed(): void {
    for (const resolve of this.#waiting.splice(0)) resolve();
    this.engine.wake();
  }
}
