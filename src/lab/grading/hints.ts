import type { World } from '../../world/world';
import { holds } from '../expressions/predicate';
import { worldFacts } from '../facts/world-facts';
import type { HintLadder, Lab } from '../format/model';
import type { Translated } from '../format/schema';
import { grade, type Verdict } from './goals';

/** One step of a hint: a nudge, a diagnosis, or the command. */
export interface Hint {
  readonly goal: string;
  /** Zero-based. */
  readonly step: number;
  readonly steps: number;
  readonly text: Translated;
  /** The command to type. Only the last step has it. */
  readonly type: { readonly machine: string; readonly text: string } | null;
}

const STEPS = 3;
/** The step that reveals the command. */
export const LAST_HINT_STEP = STEPS - 1;

const PREREQUISITE: Translated = { ko: '먼저 할 일이 있습니다. ', en: 'Something else comes first. ' };

/**
 * The hint that fits the world, or null. A null `goal` means the first unmet one. If none of a goal's hints applies
 * yet, the goal depends on another, so the hint of the first unmet goal that has one is used.
 */
export async function hintFor(lab: Lab, world: World, goal: string | null, step: number): Promise<Hint | null> {
  if (world.lab?.handedIn) return null;
  const open = (await unmetVisibleGoals(lab, world)).map((verdict) => verdict.goal);
  const wanted = goal ?? open[0];
  if (wanted === undefined || !open.includes(wanted)) return null;
  const view = worldFacts(world);
  const applicableHint = (id: string) =>
    lab.hints.find((hint) => hint.goal === id && (hint.when === null || holds(hint.when, view, world)));
  for (const id of [wanted, ...open]) {
    const ladder = applicableHint(id);
    if (ladder) return hintStep(ladder, wanted, Math.min(Math.max(step, 0), LAST_HINT_STEP));
  }
  return null;
}

/** The verdicts of unmet goals that aren't hidden. */
export async function unmetVisibleGoals(lab: Lab, world: World): Promise<Verdict[]> {
  return (await grade(lab, world)).filter(({ verdict }, at) => verdict !== 'met' && !lab.goals[at]?.hidden);
}

function hintStep(ladder: HintLadder, goal: string, step: number): Hint {
  const { machine, type } = ladder.command;
  const typed = { ko: `${machine}에서 입력합니다.`, en: `Type on ${machine}:` };
  const nudge =
    ladder.goal === goal
      ? ladder.nudge
      : { ko: PREREQUISITE.ko + ladder.nudge.ko, en: PREREQUISITE.en + ladder.nudge.en };
  const text = [nudge, ladder.diagnosis, typed][step] as Translated;
  return { goal, step, steps: STEPS, text, type: step === LAST_HINT_STEP ? { machine, text: type } : null };
}
