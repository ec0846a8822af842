/** An explanation as the three steps of a hint: what was seen, the cause, and the next command. */
import type { HintLadder, Lab } from '../lab/format/model';
import { ladderFor } from '../lab/grading/advice';
import { grade, gradeQuickly } from '../lab/grading/goals';
import { HINT_STEPS, type Hint } from '../lab/grading/hint';
import { joined, type Translated } from '../text/translated';
import type { World } from '../world/world';
import type { Card } from './card';
import type { Explanation } from './explanation';
import { MESSAGES } from './messages';
import { causeText, seenText } from './report';
import { lookAt } from './seen/look';
import { seenOf } from './seen/observation';
import { standingOf } from './subject';
import { namesIn } from './words/tokens';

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

/** The cluster's diagnosis may still give way to the author's hint, so it is told only at the end. */
export const isCauseKnown = ({ explanation }: SearchState): boolean => explanation?.cause?.kind === 'change';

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
  if (!explanation) {
    const last = rung(goal, 1, isSolved ? MESSAGES.solved : MESSAGES.noCause);
    return [first, last].map((each) => ({ ...each, steps: 2 }));
  }

  const { cause, trials, cards, subject, look } = explanation;
  const { lines = [], machines = [] } = cause ?? {};
  const second = {
    ...rung(goal, 1, cause ? causeText(cause) : explanation.seen),
    lines,
    machines,
    trials,
    cards: cards.map(({ repair: _, ...card }) => card),
  };
  if (withholdsRepair) return [first, withTextOfCards(second)].map((each) => ({ ...each, steps: 2 }));

  // The check that fails now needn't be the one that was shown first.
  const seen = subject.kind === 'goal' && lines.length > 0 && look ? rung(goal, 0, seenText(explanation)) : first;
  if (!isFinal) return [seen, second, { ...rung(goal, 2, MESSAGES.repairing), progress: unknown }];

  const repair = cards[0]?.repair;
  if (!repair) return [seen, second].map((each) => ({ ...each, steps: 2 }));

  const [type = null, ...thenType] = repair.commands;
  return [seen, second, { ...rung(goal, 2, repair.text), type, thenType, cards }];
}
