import type { World } from '../../world/world';
import { holds } from '../expressions/predicate';
import { viewOf } from '../facts/view';
import type { HintLadder, Lab } from '../format/model';
import type { Translated } from '../format/schema';
import { judge, type Verdict } from './goals';

/** One rung of the ladder: a nudge, a diagnosis, or the command itself. */
export interface Hint {
  readonly goal: string;
  /** From 0. */
  readonly step: number;
  readonly steps: number;
  readonly text: Translated;
  /** What to type, on the last rung. */
  readonly type: { readonly machine: string; readonly text: string } | null;
}

const RUNGS = 3;
/** The rung that says what to type. */
export const LAST_RUNG = RUNGS - 1;

const first: Translated = { ko: '먼저 할 일이 있습니다. ', en: 'Something else comes first. ' };

/**
 * The hint that fits the present state. `goal` null: of the first goal that isn't met. A goal for which no ladder fits now
 * waits for another one, and gets the hint of the first open goal that has one. Null: nothing to say.
 */
export async function hintFor(lab: Lab, world: World, goal: string | null, step: number): Promise<Hint | null> {
  if (world.lab?.handedIn) return null;
  const open = (await helpable(lab, world)).map((verdict) => verdict.goal);
  const wanted = goal ?? open[0];
  if (wanted === undefined || !open.includes(wanted)) return null;
  const view = viewOf(world);
  const fitting = (id: string) =>
    lab.hints.find((hint) => hint.goal === id && (hint.when === null || holds(hint.when, view, world)));
  for (const id of [wanted, ...open]) {
    const ladder = fitting(id);
    if (ladder) return rung(ladder, wanted, Math.min(Math.max(step, 0), LAST_RUNG));
  }
  return null;
}

/** The goals that aren't met, of those that students see. */
export async function helpable(lab: Lab, world: World): Promise<Verdict[]> {
  return (await judge(lab, world)).filter(({ verdict }, at) => verdict !== 'met' && !lab.goals[at]?.hidden);
}

function rung(ladder: HintLadder, goal: string, step: number): Hint {
  const { machine, type } = ladder.command;
  const typed = { ko: `${machine}에서 입력합니다.`, en: `Type on ${machine}:` };
  const nudge =
    ladder.goal === goal ? ladder.nudge : { ko: first.ko + ladder.nudge.ko, en: first.en + ladder.nudge.en };
  const text = [nudge, ladder.diagnosis, typed][step] as Translated;
  return { goal, step, steps: RUNGS, text, type: step === LAST_RUNG ? { machine, text: type } : null };
}
