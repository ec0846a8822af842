import type { Question } from '../../explain/explain';
import type { Explanation } from '../../explain/explanation';
import { firstRung, rungsOf } from '../../explain/ladder';
import { forOpenShells } from '../../explain/repair/open-shells';
import type { Goal, Lab } from '../../lab/format/model';
import { grade, gradeQuickly } from '../../lab/grading/goals';
import { type Hint, TEST_HINTS } from '../../lab/grading/hint';
import { withoutSessions } from '../../simulation/simulation';
import type { World } from '../../world/world';
import type { EngineContext } from '../context';
import type { ExplainerPort } from '../ports';
import { type Branch, branchesOf, type Moment } from '../replay/input-log';
import { stageOf } from '../replay/stage';
import { sameExceptTime } from '../timeline/checkpoints';
import type { ExplainOrder } from './order';
import type { ExplainReport } from './report';

/** The hints for one goal, or for the failed test. */
interface Ladder {
  readonly question: Question;
  readonly first: Hint;
  /** How many rungs were asked for. */
  shown: number;
  /** Undo, a reset or another lab begins a new branch, of which the ladder says nothing. */
  readonly branch: Branch;
  /** The newest undo step when it was made. A newer one means that the student has changed something. */
  readonly change: unknown;
  /** The result of the test that it explains. */
  readonly exam: unknown;
  progress?: Hint['progress'];
  explanation?: Explanation | null;
  isFinal?: boolean;
  isSolved?: boolean;
}

/** The wanted goal, or else the first visible one, unless it is met. It doesn't wait for the slow checks of other goals. */
async function openGoal(lab: Lab, world: World, wanted: string | null): Promise<Goal | undefined> {
  const quick = await gradeQuickly(lab, world);
  for (const [at, goal] of lab.goals.entries()) {
    if (goal.hidden || goal.id !== (wanted ?? goal.id)) continue;
    const verdicts = quick[at]?.isChecking ? await grade(lab, world) : quick;
    if (verdicts[at]?.verdict !== 'met') return goal;
  }
  return undefined;
}

function asTypedNow(hint: Hint, world: World): Hint {
  if (!hint.type) return hint;
  const [type = null, ...thenType] = forOpenShells([hint.type, ...(hint.thenType ?? [])], world);
  return { ...hint, type, thenType };
}

/** Gives hints from a search of the student's own lines. Where that finds no slip, the author's hints are used. */
export class Explainer implements ExplainerPort {
  readonly #ladders = new Map<string, Ladder>();
  #search: { readonly id: number; readonly ladder: Ladder; readonly isForTerminal: boolean } | undefined;
  #searches = 0;
  #waiting: (() => void)[] = [];

  constructor(private readonly engine: EngineContext) {}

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
    const question = await this.#questionFor(lab, wanted);
    if (!question) return wanted === TEST_HINTS ? null : labSession.hint(world, wanted, step);

    const goal = 'goal' in question ? question.goal : TEST_HINTS;
    this.#forgetOutdated();
    const known = this.#ladders.get(goal);
    // The author's hint has taken over, and goes on to its command.
    if (!known && step > 1 && labSession.view?.hints.some((hint) => hint.goal === goal))
      return labSession.hint(world, goal, step);

    const isCurrent = known && !this.#isStale(known);
    const ladder = isCurrent ? known : await this.#begin(lab, goal, question);
    ladder.shown = Math.max(ladder.shown, step + 1);
    if (step > 0) await this.#searchFor(ladder, lab, step, isForTerminal);
    else if (!isCurrent) this.prepare(lab);
    engine.wake();

    const cause = ladder.explanation?.cause;
    const isSlip = cause && ((cause.kind !== 'next' && cause.kind !== 'refused') || cause.lines.length > 0);
    if (step > 0 && ladder.isFinal && !isSlip && goal !== TEST_HINTS) {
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
    else Object.assign(ladder, 'error' in report ? { explanation: ladder.explanation ?? null, isFinal: true } : report);
    if (ladder.isFinal) this.#search = undefined;
    this.#changed();
  }

  cancel(onlyForTerminal = false): void {
    const search = this.#search;
    if (!search || (onlyForTerminal && !search.isForTerminal)) return;
    this.#search = undefined;
    // The cause may be known already, and only its repair be open.
    search.ladder.shown = search.ladder.explanation ? 2 : 1;
    this.engine.options.emit({ kind: 'explain.order', id: search.id, order: null });
    this.#changed();
  }

  /** The present world as it was last graded, if only time has passed since. Its checks needn't be run again. */
  get #gradedWorld(): World {
    const { world, labSession } = this.engine;
    const graded = labSession.graded?.world;
    return graded && graded.lab === world.lab && sameExceptTime(graded, world) ? graded : world;
  }

  /** Null if only the author can help: with a question, a puzzle, or a goal that is met. */
  async #questionFor(lab: Lab, wanted: string | null): Promise<Question | null> {
    const { persistence } = this.engine;
    if (!this.#canExplain) return null;
    if (wanted === TEST_HINTS) {
      const trials = persistence.exam?.faults.flatMap(({ id, verdict }) => (verdict === 'passed' ? [] : id)) ?? [];
      return trials.length > 0 ? { trials } : null;
    }
    const goal = await openGoal(lab, this.#gradedWorld, wanted);
    return goal && !goal.question && !goal.checks.some(({ behaviour }) => behaviour?.brokenBy)
      ? { goal: goal.id }
      : null;
  }

  async #begin(lab: Lab, goal: string, question: Question): Promise<Ladder> {
    const { timeline, persistence } = this.engine;
    const { branch } = timeline.log;
    const change = persistence.checkpoints.newest;
    const { exam } = persistence;
    const replaced = this.#ladders.get(goal);
    const first = await firstRung(lab, this.#gradedWorld, goal);
    // A second click while the first rung was made must not replace a ladder that is being climbed by now.
    const begun = this.#ladders.get(goal);
    if (begun && begun !== replaced && begun.branch === branch && !this.#isStale(begun)) return begun;
    const ladder = { question, branch, change, exam, shown: 1, first };
    this.#ladders.set(goal, ladder);
    return ladder;
  }

  /** Resolves when a rung is known, or the search is cancelled. */
  async #searchFor(ladder: Ladder, lab: Lab, step: number, isForTerminal: boolean): Promise<void> {
    const isKnown = () => {
      const kind = ladder.explanation?.cause?.kind;
      return ladder.isFinal || (step === 1 && kind !== undefined && kind !== 'next' && kind !== 'refused');
    };
    if (!isKnown() && this.#search?.ladder !== ladder) this.#start(ladder, lab, isForTerminal);
    while (!isKnown() && this.#search?.ladder === ladder)
      await new Promise<void>((resolve) => this.#waiting.push(resolve));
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
    return 'start' in origin && !this.engine.world.lab?.handedIn;
  }

  #orderFor({ id, files }: Lab, moment: Moment): ExplainOrder {
    const { world, lab } = this.engine;
    return { lab: lab ?? id, files, moment, seed: world.lab?.seed ?? 1 };
  }

  #start(ladder: Ladder, lab: Lab, isForTerminal: boolean): void {
    const { engine } = this;
    const { options } = engine;
    this.cancel();
    const id = ++this.#searches;
    this.#search = { id, ladder, isForTerminal };
    ladder.progress = undefined;
    const search = { question: ladder.question, present: withoutSessions(engine.world) };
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
    return change !== this.engine.persistence.checkpoints.newest;
  }

  #rungs(ladder: Ladder): Hint[] {
    const rungs = rungsOf(ladder.first, ladder).slice(0, ladder.shown);
    return this.#isStale(ladder) ? rungs.map((rung) => ({ ...rung, isStale: true })) : rungs;
  }

  #forgetOutdated(): void {
    const { timeline, labSession, persistence } = this.engine;
    const isMet = (id: string) =>
      labSession.view?.verdicts.some(({ goal, verdict }) => goal === id && verdict === 'met');
    for (const [goal, ladder] of this.#ladders) {
      // A cause stays while its repair is typed. A mere pointer to what to look at goes with the next change.
      const isSpent = this.#isStale(ladder) && (ladder.shown === 1 || isMet(goal));
      const isOver = goal === TEST_HINTS ? ladder.exam !== persistence.exam : isSpent;
      if (!isOver && ladder.branch === timeline.log.branch) continue;
      if (this.#search?.ladder === ladder) this.cancel();
      this.#ladders.delete(goal);
    }
  }

  #changed(): void {
    for (const resolve of this.#waiting.splice(0)) resolve();
    this.engine.wake();
  }
}
