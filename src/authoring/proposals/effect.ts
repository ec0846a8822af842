import type { CheckFile } from '../../lab/format/schema';
import { hypervisorOf } from '../../machine/domain';
import type { Translated } from '../../text/translated';
import type { World } from '../../world/world';

/**
 * How close an effect is to what an exercise is for. A `purpose` that the solution brings about is always proposed. For a step
 * that no goal notices yet, a `behaviour` comes before the check of the state, and a `trace` after it.
 */
export type Rank = 'purpose' | 'behaviour' | 'trace';

/** What a latched goal asks for is there only for a while, and what a guard asks for from the start. */
export type GoalKind = 'plain' | 'guard' | 'latched';

/** A shell command that succeeds on a machine, a condition, or a check of behaviour. */
export type Observation =
  | { readonly on: string; readonly run: string; readonly otherwise?: Translated }
  | { readonly holds: string; readonly otherwise?: Translated }
  | { readonly check: CheckFile };

export interface Statement {
  /** `subjects` lists those of all effects that became one goal. */
  readonly text: (subjects: string) => Translated;
  readonly seen: Observation;
}

/** Something that a client or an administrator may be able to observe. Whether they can is found by trying. */
export interface Effect extends Statement {
  /** Effects of one name become one goal. */
  readonly name: string;
  /** The machine or resource that it is about. */
  readonly subject: string;
  readonly rank: Rank;
  /** The solution works on it, so it is proposed as a guard if it is there at the start. */
  readonly mustLast?: boolean;
  /** The commands that aim at it. Any other step brings it about only by chance. */
  readonly causedBy?: RegExp;
  /** How to say and see that the effect is absent. */
  readonly opposite?: Statement;
}

export interface Context {
  readonly world: World;
  readonly start: World;
  /** The solution's commands. */
  readonly typed: string;
  /** The words that the task prints as code or in bold, which students must therefore use. */
  readonly prescribed: ReadonlySet<string>;
  /** The task, without its code blocks. */
  readonly prose: string;
  /** The commands that students are shown. */
  readonly shown: string;
  /** Whether the task gives the value of a setting. */
  readonly asksFor: (name: string, value: string) => boolean;
}

export type Effects = Iterable<Effect>;

export const celText = (text: string): string => (/['\\\p{Cc}]/u.test(text) ? JSON.stringify(text) : `'${text}'`);

export const celCall = (name: string, ...texts: readonly string[]): string =>
  `${name}(${texts.map(celText).join(', ')})`;

/** The CEL syntax to access a map entry: `.key` or `['key']`. */
export const celMember = (key: string): string => (/^[A-Za-z_]\w*$/.test(key) ? `.${key}` : `[${celText(key)}]`);

type Wording = Statement['text'];

/** An effect that a command shows on a machine. Without the effect, the command fails. */
export function shownBy(rank: Rank, name: string, on: string, run: string, text: Wording, absent?: Wording): Effect {
  const opposite = absent && { text: absent, seen: { on, run: `! ${run}` } };
  return { name, subject: on, rank, text, seen: { on, run }, opposite };
}

/** Gives a reason in words, where the command and its output would tell a student nothing. */
export const explained = (effect: Effect, otherwise: Translated): Effect => ({
  ...effect,
  seen: { ...effect.seen, otherwise },
});

/** An effect that a condition tells. */
export function heldBy(
  rank: Rank,
  name: string,
  subject: string,
  holds: string,
  text: Wording,
  absent?: Wording,
): Effect {
  const opposite = absent && { text: absent, seen: { holds: `!(${holds})` } };
  return { name, subject, rank, text, seen: { holds }, opposite };
}

/** The machine from which a goal acts as a client. */
export const clientOf = ({ world }: Context): string => hypervisorOf(world)?.name ?? 'host';
