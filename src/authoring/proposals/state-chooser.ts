import type { Goal } from '../../lab/format/model';
import { type Entry, entriesIn, isHeld, selectorIn, unreadable } from '../../lab/grading/state';
import { RELATION } from '../../lab/grading/state/resource';
import type { World } from '../../world/world';
import type { Attempt } from './attempt';
import type { Context, GoalKind } from './effect';
import { isGiven, isHeadStart, loosened } from './given';
import { type Change, changesFrom } from './state-changes';
import { byUsedPorts } from './used-ports';

/** These are one way among others to an effect, so they are demanded only for a step that changes nothing else. */
const MEANS = /^(file|disk|rule text|score)\b/;
/** The details of a thing, which are free if no sentence gives them and the thing itself is demanded. */
const DETAIL =
  /^(parameter|op|initiator|setting drbd|service target running|hosts \S+\.\w+)\b| (size|uid|gid|source|server)$/;

export interface Demanded extends Change {
  readonly kind: GoalKind;
  /** The index of the step that brings it about. */
  readonly step: number;
}

const idOf = ({ subject, key, value }: Entry) => `${subject}\n${key}\n${value}`;

/** Divides all that a solution changes into what goals demand, and what the author must be told is not checked. */
export class StateChooser {
  readonly #demanded = new Map<string, Demanded>();
  readonly #changes: readonly Change[];

  /** `delayed` is the end of the same solution begun later, which lacks its timestamps and random names. */
  constructor(
    readonly context: Omit<Context, 'world'>,
    readonly solved: Attempt,
    readonly delayed: World,
    existing: readonly Goal[],
  ) {
    const { start } = context;
    const checks = existing.flatMap((goal) =>
      goal.checks.flatMap(({ behaviour }) => (behaviour?.state ? [behaviour.state] : [])),
    );
    const taken = new Set(checks.flatMap((check) => entriesIn(check, start)).map(idOf));
    this.#changes = this.#lastingChanges(start).filter((change) => !taken.has(idOf(change)));
    for (const change of this.#changes) {
      if (isGiven(change, { ...context, world: solved.end })) this.#demand(change);
      else if (isHeadStart(change, context.prose)) this.#demand(change, start);
    }
  }

  notices({ states, end }: Attempt): boolean {
    return [...this.#demanded.values()].some(
      (each) => !(each.kind === 'latched' ? [...states, end] : [end]).some((world) => isHeld(world, each)),
    );
  }

  lacksSetting({ end }: Attempt): boolean {
    return this.#lastingChanges(end).some(({ key }) => !MEANS.test(key));
  }

  /** Demands all that an attempt lacks. It differs in the step `at`, which has had its effect at `moment`. False if nothing shows that. */
  demandAgainst(attempt: Attempt, at: number, moment: World): boolean {
    const differences = this.#lastingChanges(attempt.end);
    const gained = differences.filter((change) => !isHeld(this.context.start, change));
    // What is true at the start needs a guard only if the step does nothing but restore it.
    const lacking = gained.length > 0 ? gained : differences;
    const ends = lacking.filter(({ key, isAccidental }) => !MEANS.test(key) && !isAccidental);
    const essential = ends.filter(({ key }) => !DETAIL.test(key));
    const wanted = this.notices(attempt) ? essential : ([essential, ends].find(({ length }) => length > 0) ?? lacking);
    // A file is given to an account because that account must write to it.
    const owners = lacking.filter(({ key }) => /^file \S+ owner$/.test(key));
    for (const change of [...wanted, ...owners]) this.#demand(change, attempt.end);
    if (lacking.length > 0 || this.notices(attempt)) return true;

    const passing = changesFrom(this.solved.states[at] as World, { ...this.context, world: moment }).filter(
      (change) => !isHeld(this.solved.end, change) && !attempt.states.some((world) => isHeld(world, change)),
    );
    for (const change of passing) this.#demanded.set(idOf(change), { ...change, kind: 'latched', step: at });
    return passing.length > 0;
  }

  /** Without a `with` where the direction is demanded too. */
  demanded(): Demanded[] {
    const solved = { ...this.context, world: this.solved.end };
    const all = [...this.#demanded.values()].flatMap((change) => byUsedPorts(change, solved));
    const pairOf = ({ subject, key }: Change) => [selectorIn(subject), RELATION.exec(key)?.[2]].sort().join();
    const directed = new Set(all.filter(({ key }) => key.startsWith('follows ')).map(pairOf));
    return all.filter((change) => !(change.key.startsWith('with ') && directed.has(pairOf(change))));
  }

  /** The changes that no entry demands. A selector has its agent already. */
  unchecked(): (Change & { readonly step: number })[] {
    const isNamed = ({ subject, key, value }: Change) =>
      key === 'agent' && subject.split(/[ |]/).includes(String(value));
    // Only the direction is left to say, which the sentence for a colocation doesn't have.
    const isDirection = ({ key }: Change) => key.startsWith('follows ');
    return this.#changes
      .filter((change) => !this.#demanded.has(idOf(change)) && !isNamed(change) && !isDirection(change))
      .map((change) => ({ ...change, step: this.#stepOf(change) }));
  }

  #lastingChanges(from: World): Change[] {
    const changes = changesFrom(from, { ...this.context, world: this.solved.end });
    return changes.filter((change) => isHeld(this.delayed, change));
  }

  /** What the solution does alike on several machines is demanded on all of them. With `without`, its amount is free. */
  #demand(change: Change, without?: World): void {
    if (this.#demanded.has(idOf(change))) return;
    const isAlike = ({ subject, key, value }: Change) =>
      !selectorIn(subject) && key === change.key && value === change.value;
    for (const each of [...this.#changes.filter(isAlike), change]) {
      const asked = without ? loosened(each, without) : each;
      const kind = isHeld(this.context.start, asked) && !unreadable(this.context.start, asked) ? 'guard' : 'plain';
      this.#demanded.set(idOf(each), { ...asked, kind, step: this.#stepOf(each) });
    }
  }

  #stepOf(change: Change): number {
    const before = this.solved.states.slice(0, -1);
    return Math.max(
      before.findLastIndex((world) => !isHeld(world, change)),
      0,
    );
  }
}
