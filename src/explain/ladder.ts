/** An explanation as the three steps of a hint: what was seen, the student's line, and the repair. */
import type { HintLadder, Lab } from '../lab/format/model';
import { ladderFor } from '../lab/grading/advice';
import { grade, gradeQuickly } from '../lab/grading/goals';
import { HINT_STEPS, type Hint } from '../lab/grading/hint';
import { joined, type Translated } from '../text/translated';
import type { World } from '../world/world';
import type { Card } from './card/card';
import { namesIn } from './edits/tokens';
import type { Explanation } from './explanation';
import { MESSAGES } from './messages';
import { lookAt, seenOf } from './observation';
import { causeText, remedyOf, seenText, withoutCauseText } from './report';
import { standingOf } from './subject';

export interface Rung extends Hint {
  /** The page shows these in place of the text. Only the last rung's have their repairs. */
  readonly cards?: readonly Card[];
  readonly hasFailed?: true;
}

const FAILED: Translated = {
  ko: '내부 오류로 원인 찾기를 마치지 못했습니다.',
  en: 'The search ended with an internal error.',
};

const NOTHING: Translated = { ko: '', en: '' };

const rung = (goal: string, step: number, text: Translated): Hint => ({
  goal,
  step,
  steps: HINT_STEPS,
  text,
  type: null,
});

/** The author's order counts for as much as one word. A machine's name counts for two. */
const MACHINE_WEIGHT = 2;

/** Of the author's hints that fit, the one that has the most in common with what the goal says is wrong. */
async function authoredFor(lab: Lab, world: World, id: string): Promise<HintLadder | undefined> {
  const first = ladderFor(lab, world, id);
  if (!first?.when) return first;

  const reason = (await gradeQuickly(lab, world)).find(({ goal }) => goal === id)?.reason ?? NOTHING;
  const words = new Set(namesIn(reason.en).filter(({ length }) => length > 3));
  const scoreOf = (hint: HintLadder) =>
    [...new Set(namesIn(`${hint.nudge.en} ${hint.diagnosis.en}`))]
      .filter((word) => words.has(word))
      .reduce((sum, word) => sum + (lab.machines.includes(word) ? MACHINE_WEIGHT : 1), Number(hint === first));

  const hints = lab.hints.filter(({ when }) => when).sort((one, other) => scoreOf(other) - scoreOf(one));
  return ladderFor({ ...lab, hints }, world, id);
}

/** It needs no search. The nudge of an author's hint that was written for this state comes first. */
export async function firstRung(lab: Lab, world: World, id: string): Promise<Hint> {
  const goal = lab.goals.find((each) => each.id === id);
  if (!goal) return rung(id, 0, NOTHING);
  const authored = await authoredFor(lab, world, id);
  if (authored?.when) return rung(id, 0, authored.nudge);

  const standing = await standingOf({ goal }, world);
  const [check, failure] = [...standing].find(([, each]) => each) ?? [];
  const seen = failure
    ? seenOf(failure, standing, world)
    : ((await grade(lab, world)).find((each) => each.goal === id)?.reason ?? NOTHING);
  const look = check && failure ? await lookAt(check, failure, world) : undefined;
  return rung(id, 0, look || !authored ? seenText({ seen, look }) : authored.nudge);
}

interface SearchState {
  /** Undefined while the cause is looked for. */
  readonly explanation?: Explanation | null;
  readonly isFinal?: boolean;
  /** The failure is gone. */
  readonly isSolved?: boolean;
  readonly hasFailed?: boolean;
  readonly withholdsRepair?: boolean;
  readonly progress?: Hint['progress'];
}

/** A next step or a refusal may still give way to the author's hint, so it is told only at the end. */
export function isCauseKnown({ explanation }: SearchState): boolean {
  const kind = explanation?.cause?.kind;
  return kind !== undefined && kind !== 'next' && kind !== 'refused';
}

/** The cause has no text of its own after `withoutRepair`. */
function withTextOfCards({ cards = [], ...hint }: Rung): Rung {
  const texts = cards.flatMap(({ title, fact, rule }) => [title, fact, rule]).filter((text) => text !== undefined);
  return { ...hint, text: joined(...texts), cards };
}

/** The rungs that are known, and then one that shows the progress of the search. */
export function rungsOf(first: Hint, state: SearchState): Rung[] {
  const { explanation, isFinal, isSolved, hasFailed, withholdsRepair, progress } = state;
  const { goal } = first;
  const unknown = { done: 0, of: 0 };
  if (hasFailed) return [first, { ...rung(goal, 1, FAILED), hasFailed }];
  if (!isFinal && !isCauseKnown(state))
    return [first, { ...rung(goal, 1, MESSAGES.searching), progress: progress ?? unknown }];
  const cause = explanation?.cause;
  const cards = explanation?.cards.map(({ repair: _, ...card }) => card);
  if (!explanation || !cause) {
    const last = { ...rung(goal, 1, isSolved ? MESSAGES.solved : withoutCauseText(explanation ?? {})), cards };
    return [first, last].map((each) => ({ ...each, steps: 2 }));
  }

  const { lines, machines } = cause;
  const second = {
    ...rung(goal, 1, causeText(cause, explanation.look)),
    lines,
    machines,
    trials: explanation.trials,
    cards,
  };
  if (withholdsRepair) return [first, withTextOfCards(second)].map((each) => ({ ...each, steps: 2 }));

  const remedy = remedyOf(explanation);
  const [type = null, ...thenType] = remedy.commands;
  const third = isFinal
    ? { ...rung(goal, 2, remedy.text), type, thenType, cards: explanation.cards }
    : { ...rung(goal, 2, MESSAGES.repairing), progress: unknown };
  // The slip may belong to a later check of the goal than the one that was shown first.
  const isOwn = explanation.subject.kind === 'goal' && lines.length > 0 && explanation.look;
  return [isOwn ? rung(goal, 0, seenText(explanation)) : first, second, third];
}
