/**
 * The next step towards passing a trial or keeping a promise. To play the trial for each hint would take too long, so the
 * author's `when` says what is lacking, and a command counts as a step if it ends that.
 */
import type { World } from '../../world/world';
import type { HintLadder, Lab } from '../format/model';
import { type Advice, adviceFor, asPrerequisite, fits, lastResort, latentAdvice, tried } from './advice';
import { grade, unmetRequiredGoals, unmetVisibleGoals } from './goals';
import { commandOf, succeeds } from './hint-command';

/** Its command must succeed, end the hint's own condition, and leave the met goals met. */
async function asStep(lab: Lab, world: World, ladder: HintLadder): Promise<Advice | undefined> {
  const command = await commandOf(ladder, world);
  const after = command && (await tried(lab, world, command));
  if (!command || !after || fits(ladder, after) || !(await succeeds(world, command))) return undefined;

  const [before, verdicts] = [await grade(lab, world), await grade(lab, after)];
  const isHarmless = before.every(({ verdict }, at) => verdict !== 'met' || verdicts[at]?.verdict === 'met');
  return isHarmless ? { ...ladder, ladder, command } : undefined;
}

export async function trialAdvice(lab: Lab, world: World, id: string): Promise<Advice | null> {
  // The test doesn't begin without the required goals. But no answer to a question changes how a trial ends.
  const isQuestion = (goal: string) => lab.goals.some(({ id, question }) => id === goal && question);
  const unmet = unmetRequiredGoals(lab, await unmetVisibleGoals(lab, world)).find(({ goal }) => !isQuestion(goal));
  const repair = unmet && (await adviceFor(lab, world, unmet.goal));
  if (repair) return repair.ladder?.goal === unmet.goal ? asPrerequisite(repair) : repair;

  const fitting = lab.hints.filter((hint) => hint.goal === id && hint.when && fits(hint, world));
  for (const ladder of fitting) {
    const step = await asStep(lab, world, ladder);
    if (step) return step;
  }

  for (const goal of lab.goals.filter(({ latent }) => latent)) {
    const advice = await latentAdvice(lab, world, goal.id);
    if (advice) return advice;
  }

  const look = await lastResort(lab, world, id);
  if (look?.ladder?.when) return look;
  // Its condition holds, so its text is true even though its command doesn't work here.
  const [ladder] = fitting;
  return ladder ? { ...ladder, ladder, command: null } : (look ?? null);
}
