import { type Entry, isHeld, selectorIn, unreadable } from '../../lab/grading/state';
import { RELATION } from '../../lab/grading/state/resource';
import { joined } from '../../text/translated';
import type { World } from '../../world/world';
import { type Attempt, gradedWorlds } from '../chooser/attempt';
import { notChecked, type RightAttempts, type Waived } from '../chooser/right-attempts';
import { lastingBan } from './bans';
import type { Context, GoalKind } from './effect';
import { byEffect, rangeOver } from './generalise';
import { isGiven, isHeadStart, loosened } from './given';
import { sentencesFor } from './sentences';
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

export const meetsEntry = (attempt: Attempt, entry: Demanded): boolean =>
  gradedWorlds(attempt, entry.kind === 'latched').some((world) => isHeld(world, entry) && !unreadable(world, entry));

const INSTEAD = { ko: '대신 다음을 검사합니다:', en: 'Checked instead:' };

/** Divides all that a solution changes into what goals demand, and what the author must be told is not checked. */
export class StateChooser {
  /** The entries that stand for each change. One that a right attempt lacks may have none. */
  readonly #demanded = new Map<string, readonly Demanded[]>();
  readonly #waived: { file: string; entry: Demanded; instead: readonly Demanded[] }[] = [];
  readonly #changes: readonly Change[];

  /** `delayed` is the solution's `delayedEnd`. */
  constructor(
    readonly context: Omit<Context, 'world'>,
    readonly solved: Attempt,
    readonly delayed: World,
    readonly right: RightAttempts,
  ) {
    this.#changes = this.#lastingChanges(context.start);
  }

  /** Demands what the task's sentences ask for. */
  async demandGiven(): Promise<void> {
    const { context, solved } = this;
    for (const change of this.#changes) {
      if (isGiven(change, { ...context, world: solved.end })) await this.#demand(change);
      else if (isHeadStart(change, context.prose)) await this.#demand(change, context.start);
    }
  }

  notices(attempt: Attempt): boolean {
    return [...this.#demanded.values()].flat().some((entry) => !meetsEntry(attempt, entry));
  }

  lacksSetting({ end }: Attempt): boolean {
    return this.#lastingChanges(end).some(({ key }) => !MEANS.test(key));
  }

  /** Demands all that an attempt lacks. It differs in the step `at`, which has had its effect at `moment`. False if nothing shows that. */
  async demandAgainst(attempt: Attempt, at: number, moment: World): Promise<boolean> {
    const differences = this.#lastingChanges(attempt.end);
    const gained = differences.filter((change) => !isHeld(this.context.start, change));
    // What is true at the start needs a guard only if the step does nothing but restore it.
    const lacking = gained.length > 0 ? gained : differences;
    const ends = lacking.filter(({ key, isAccidental }) => !MEANS.test(key) && !isAccidental);
    const essential = ends.filter(({ key }) => !DETAIL.test(key));
    const wanted = this.notices(attempt) ? essential : ([essential, ends].find(({ length }) => length > 0) ?? lacking);
    // A file is given to an account because that account must write to it.
    const owners = lacking.filter(({ key }) => /^file \S+ owner$/.test(key));
    for (const change of [...wanted, ...owners]) await this.#demand(change, attempt.end);
    if (this.notices(attempt)) return true;
    if (lacking.length > 0) return false;

    const passing = changesFrom(this.solved.states[at] as World, { ...this.context, world: moment }).filter(
      (change) => !isHeld(this.solved.end, change) && !attempt.states.some((world) => isHeld(world, change)),
    );
    for (const change of passing) await this.#record(change, { ...change, kind: 'latched', step: at });
    return this.notices(attempt);
  }

  /** Without a `with` where the direction is demanded too. */
  demanded(): Demanded[] {
    const entries = [...this.#demanded.values()].flat();
    // Several changes may have the same wider form.
    const all = [...new Map(entries.map((entry) => [`${entry.kind} ${idOf(entry)}`, entry])).values()];
    const pairOf = ({ subject, key }: Change) => [selectorIn(subject), RELATION.exec(key)?.[2]].sort().join();
    const directed = new Set(all.filter(({ key }) => key.startsWith('follows ')).map(pairOf));
    return all.filter((change) => !(change.key.startsWith('with ') && directed.has(pairOf(change))));
  }

  /** One note for each setting, whichever machines have it. */
  waived(): Waived[] {
    const bySetting = Map.groupBy(this.#waived, ({ file, entry }) => `${file} ${entry.key.replace(/ permanent$/, '')}`);

    return [...bySetting.values()].map((alike) => {
      const lost = sentencesFor(alike.map(({ entry }) => entry));
      const kept = sentencesFor(alike.flatMap(({ instead }) => instead));
      return notChecked(alike[0].file, joined(...lost, ...(kept.length > 0 ? [INSTEAD, ...kept] : [])));
    });
  }

  /** The changes that no entry demands. A selector has its agent already. */
  unchecked(): Demanded[] {
    const isNamed = ({ subject, key, value }: Change) =>
      key === 'agent' && subject.split(/[ |]/).includes(String(value));
    // Only the direction is left to say, which the sentence for a colocation doesn't have.
    const isDirection = ({ key }: Change) => key.startsWith('follows ');
    return this.#changes
      .filter((change) => !this.#demanded.has(idOf(change)) && !isNamed(change) && !isDirection(change))
      .map((change) => ({ ...change, kind: 'plain', step: this.#stepOf(change) }));
  }

  #lastingChanges(from: World): Change[] {
    const changes = changesFrom(from, { ...this.context, world: this.solved.end });
    return changes.filter((change) => isHeld(this.delayed, change));
  }

  /** What the solution does alike on several machines is demanded on all of them. With `without`, its amount is free. */
  async #demand(change: Change, without?: World): Promise<void> {
    if (this.#demanded.has(idOf(change))) return;
    const isAlike = ({ subject, key, value }: Change) =>
      !selectorIn(subject) && key === change.key && value === change.value;
    const alike = new Map([...this.#changes.filter(isAlike), change].map((each) => [idOf(each), each]));

    for (const each of alike.values()) {
      const asked = without ? loosened(each, without) : each;
      const kind = isHeld(this.context.start, asked) && !unreadable(this.context.start, asked) ? 'guard' : 'plain';
      await this.#record(each, { ...asked, kind, step: this.#stepOf(each) });
    }
  }

  async #record(change: Change, asked: Demanded): Promise<void> {
    const solved = { ...this.context, world: this.solved.end };
    const entries: Demanded[] = [];
    for (const entry of [...byUsedPorts(byEffect(asked, solved), solved), ...lastingBan(asked, solved.world)])
      entries.push(...(await this.#sharedForm(entry)));

    this.#demanded.set(idOf(change), entries);
  }

  /** As much of an entry as the right attempts meet too. */
  async #sharedForm(entry: Demanded): Promise<Demanded[]> {
    const file = await this.right.failing((attempt) => meetsEntry(attempt, entry));
    if (!file) return [entry];

    const ends = [this.solved, ...this.right.all].map(({ end }) => end);
    const range = rangeOver(entry, ends);
    const isInRange = (world: World) => range.every((bound) => isHeld(world, bound));
    const instead = ends.every(isInRange) && !isInRange(this.context.start) ? range : [];

    this.#waived.push({ file, entry, instead });
    return instead;
  }

  #stepOf(change: Change): number {
    const before = this.solved.states.slice(0, -1);
    return Math.max(
      before.findLastIndex((world) => !isHeld(world, change)),
      0,
    );
  }
}
