import type { Pause } from '../../kernel/runtime';
import type { LabDisplay, Tick } from '../../lab/grading/display';
import type { Verdict } from '../../lab/grading/goals';
import type { World } from '../../world/world';
import type { LabPort } from '../ports';
import type { Checkpoint } from '../timeline/checkpoints';
import type { Change } from '../timeline/command-steps';
import { leadsTo } from '../timeline/leads-to';
import { isInterruption, makesFault } from './interruptions';

/** How many of the latest commands may be tried as the one that undid a goal. */
const CHANGES_MAX = 6;

interface Earned {
  /** The last world that was seen to meet the goal. */
  readonly world: World;
  /** The commands that were found not to have undone it, by the world after them. */
  readonly cleared: WeakSet<World>;
  /** The earlier goals that were open then. */
  readonly open?: readonly string[];
  undoneBy?: Change;
}

/** The goals that hold at a lab's start although an earlier one is open. They are no achievement yet. */
export function earlyTicks({ goals, isDrill }: LabDisplay, verdicts: readonly Verdict[]): Tick[] {
  const isMet = (id: string) => verdicts.some(({ goal, verdict }) => goal === id && verdict === 'met');
  const firstOpen = goals.findIndex(({ id, level, guard }) => level === 'required' && !guard && !isMet(id));
  if (isDrill || firstOpen < 0) return [];
  return goals
    .slice(firstOpen)
    .flatMap(({ id, guard }): Tick[] => (isMet(id) && !guard ? [{ goal: id, kind: 'early' }] : []));
}

/**
 * The goals after a latched one that is still open. They describe the state after its event, such as a node's return.
 * A question is latched too, but its answer changes nothing on the machines.
 */
function awaitingEvent({ goals }: LabDisplay, verdicts: readonly Verdict[]): string[] {
  const event = goals.findIndex(
    ({ id, level, latched, question }) =>
      latched &&
      !question &&
      level === 'required' &&
      !verdicts.some(({ goal, verdict }) => goal === id && verdict === 'met'),
  );
  // If no work comes before the event, whatever didn't hold at the start is the student's achievement.
  const followsWork = goals
    .slice(0, event)
    .some(({ level, guard, question }) => level === 'required' && !guard && !question);
  return event < 0 || !followsWork
    ? []
    : goals.slice(event + 1).flatMap(({ id, latched, question }) => (latched || question ? [] : id));
}

/** Slides end by removing what they have shown, so their last goals hold before anything is done. */
function awaitingDemonstration(lab: LabPort, world: World, verdicts: readonly Verdict[]): string[] {
  const { goals = [], part } = lab.variantFor?.(world) ?? {};
  const isMet = (id: string) => verdicts.some(({ goal, verdict }) => goal === id && verdict === 'met');
  const first = goals.findIndex(({ latched }) => latched);
  if (part?.kind !== 'slides' || first < 0 || goals.some(({ id, latched }) => latched && isMet(id))) return [];

  return goals.slice(first).flatMap(({ id, guard }) => (isMet(id) && !guard ? id : []));
}

/**
 * What the page shows of the goals, as opposed to how they are graded. A goal that was met keeps its tick until a command is
 * proved to have undone it: left alone, the machines would meet the goal before that command, and not after it.
 */
export class Ticks {
  readonly #lab: LabPort;
  readonly #pause: Pause;
  readonly #changed: () => void;
  readonly #earned = new Map<string, Earned>();
  readonly #recalled = new WeakSet<Checkpoint>();
  /** The commands that met a latched goal, by the world before them. The lab asked for whatever else they did. */
  readonly #askedFor = new WeakSet<World>();
  #early: readonly string[] = [];
  /** The early goals of the lab's start, if that was graded here. */
  #earlyAtStart: readonly string[] = [];
  #changes: readonly Change[] = [];
  #work: Promise<void> = Promise.resolve();
  #latest: { readonly world: World; readonly verdicts: readonly Verdict[] } | undefined;

  constructor(lab: LabPort, pause: Pause, changed: () => void) {
    this.#lab = lab;
    this.#pause = pause;
    this.#changed = changed;
  }

  get view(): Tick[] {
    const { world, verdicts = [] } = this.#latest ?? {};
    if (!world || world.lab?.handedIn) return [];
    const { goals, isDrill } = this.#displayOf(world);
    return verdicts.flatMap(({ goal, verdict, isChecking }): Tick[] => {
      if (verdict === 'met') return this.#early.includes(goal) ? [{ goal, kind: 'early' }] : [];
      const earned = this.#earned.get(goal);
      if (!earned) return [];
      if (earned.undoneBy)
        return [{ goal, kind: 'undone', machine: earned.undoneBy.machine, line: earned.undoneBy.line }];
      // A drill's service fails by itself, and a broken invariant never holds again.
      const { isInvariant, question } = goals.find(({ id }) => id === goal) ?? {};
      return isChecking || !(isDrill || isInvariant || question) ? [{ goal, kind: 'kept' }] : [];
    });
  }

  /** Call each time that a typed command changes something. */
  note(change: Change): void {
    const isKnown = this.#changes.at(-1)?.before === change.before;
    if (!isKnown && makesFault(change)) return;
    this.#changes = [...this.#changes.filter(({ before }) => before !== change.before), change].slice(-CHANGES_MAX);
  }

  /**
   * Takes the latest verdicts, and resolves when the commands that may have undone a goal have been tried.
   * `isResumed`: the world came with earlier work, which may have no undo steps, as after a restore.
   */
  update(world: World, verdicts: readonly Verdict[], undo: readonly Checkpoint[], isResumed: boolean): Promise<void> {
    this.#latest = { world, verdicts };
    const display = this.#displayOf(world);
    const isUnchanged = !undo.some((step) => leadsTo(step.world, world));
    // A question that the student has passed over holds nothing back.
    const goals = display.goals.filter(({ question }) => isUnchanged || !question);
    const early = earlyTicks({ ...display, goals }, verdicts).map(({ goal }) => goal);
    const awaiting = awaitingEvent(display, verdicts);
    if (isUnchanged && !isResumed) this.#earlyAtStart = early;
    const isChecking = (id: string) => verdicts.some((each) => each.goal === id && each.isChecking);
    const known = isUnchanged ? this.#earlyAtStart : this.#early;
    const stillEarly = known.filter((goal) => early.includes(goal) || isChecking(goal));
    const unshown = awaitingDemonstration(this.#lab, world, verdicts);
    this.#early = [...new Set([...stillEarly, ...early.filter((goal) => awaiting.includes(goal)), ...unshown])];

    const last = this.#changes.at(-1);
    for (const [at, { goal, verdict }] of verdicts.entries()) {
      const earned = this.#earned.get(goal);
      const open = verdicts
        .slice(0, at)
        .flatMap((each) => (each.verdict === 'unmet' && !each.isChecking ? each.goal : []));
      const isLatched = this.#lab.goals.some(({ id, latched }) => id === goal && latched);
      if (last && isLatched && verdict === 'met' && !earned) this.#askedFor.add(last.before);
      if (this.#early.includes(goal)) this.#earned.delete(goal);
      else if (verdict === 'met') this.#earned.set(goal, { world, open, cleared: new WeakSet() });
      else if (earned && !isChecking(goal) && !leadsTo(earned.undoneBy?.after ?? earned.world, world))
        this.#earned.delete(goal);
    }

    const next = () => this.#recall(world, undo).then(() => this.#findCauses());
    this.#work = this.#work.then(next, next);
    return this.#work;
  }

  #displayOf(world: World): LabDisplay {
    return this.#lab.display?.(world) ?? this.#lab;
  }

  /** After a reload or an undo in the middle of a fault, the undo steps still have the world before that fault. */
  async #recall(world: World, undo: readonly Checkpoint[]): Promise<void> {
    const isWork = ({ label }: Checkpoint) => label.includes('# ') && !isInterruption(label.replace(/^\S+# /, ''));
    const lastWork = undo.findLastIndex((step) => isWork(step) || !leadsTo(step.world, world));
    const step = undo[lastWork + 1];
    // Without work before it, the fault can't have interrupted anything that was earned.
    if (!step || lastWork < 0 || !isWork(undo[lastWork] as Checkpoint) || this.#recalled.has(step)) return;
    this.#recalled.add(step);
    if (this.#changes.some(({ after }) => leadsTo(after, step.world))) return;

    const verdicts = await this.#lab.grade(step.world, this.#pause);
    const awaiting = awaitingEvent(this.#displayOf(step.world), verdicts);
    const unearned = [...this.#early, ...awaiting, ...awaitingDemonstration(this.#lab, step.world, verdicts)];
    for (const { goal, verdict } of verdicts)
      if (verdict === 'met' && !this.#earned.has(goal) && !unearned.includes(goal))
        this.#earned.set(goal, { world: step.world, cleared: new WeakSet() });
    this.#changed();
  }

  async #findCauses(): Promise<void> {
    const { world, verdicts = [] } = this.#latest ?? {};
    if (!world || this.#displayOf(world).isDrill) return;
    const changes = this.#changes.filter(({ after }) => leadsTo(after, world));
    for (const [at, change] of [...changes.entries()].reverse()) {
      if (this.#askedFor.has(change.before)) continue;
      // The last command before a goal was seen met may have taken its time.
      const next = changes[at + 1]?.after.sequence ?? Number.POSITIVE_INFINITY;
      const suspected = [...this.#earned].filter(
        ([goal, earned]) =>
          verdicts.some((each) => each.goal === goal && each.verdict === 'unmet') &&
          !earned.undoneBy &&
          !earned.cleared.has(change.after) &&
          earned.world.sequence <= next,
      );
      const goals = suspected.map(([goal]) => goal);
      const undone = await this.#undoneBy(change, goals);
      for (const [goal, earned] of suspected) {
        // It held only for lack of an earlier step, as anyone may read until ACLs are enabled. That step is no mistake.
        const wasPremature = verdicts.some((each) => each.verdict === 'met' && earned.open?.includes(each.goal));
        if (!undone.includes(goal)) earned.cleared.add(change.after);
        else if (wasPremature) this.#earned.delete(goal);
        else earned.undoneBy = change;
      }
      if (undone.length > 0) this.#changed();
    }
  }

  async #undoneBy({ before, after }: Change, goals: readonly string[]): Promise<readonly string[]> {
    const metInTime = async (world: World, ids: readonly string[]) =>
      (ids.length > 0 && (await this.#lab.goalsMetInTime?.(world, ids, this.#pause))) || [];
    const stillMet = await metInTime(after, goals);
    const lost = goals.filter((goal) => !stillMet.includes(goal));
    return metInTime(before, lost);
  }
}
