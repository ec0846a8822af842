import type { Translated } from '../../text/translated';
import type { World } from '../../world/world';
import type { Lab } from '../format/model';
import type { Advice } from './advice';
import { grade, unmetVisibleGoals } from './goals';
import { HINT_STEPS, type Hint } from './hint';

/** The step that reveals the command. */
export const LAST_HINT_STEP = HINT_STEPS - 1;

const NO_COMMAND: Translated = {
  ko: '확실하게 해결하는 명령을 찾지 못했습니다. 원인을 직접 고치거나, 실수하기 전으로 되돌리십시오.',
  en: 'No command is certain to fix this. Correct the cause yourself, or undo to before the mistake.',
};

/**
 * One step of the hint that fits the world, or null. `goal` may also name a disaster, or one of the trials that `failed` in
 * the last test. Null means the first unmet goal, or else the first of those trials.
 */
export async function hintFor(
  lab: Lab,
  world: World,
  goal: string | null,
  step: number,
  failed: readonly string[] = [],
): Promise<Hint | null> {
  if (world.lab?.handedIn || !lab.hasHints) return null;
  const open = (await unmetVisibleGoals(lab, world)).map((verdict) => verdict.goal);
  const latent = lab.goals.flatMap(({ id, latent }) => (latent ? id : []));
  const disasters = lab.exam.flatMap(({ id, disaster }) => (disaster ? id : []));
  const offered = [...open, ...latent, ...failed];
  const wanted = goal === null ? offered : [...offered, ...disasters].filter((id) => id === goal);

  for (const id of new Set(wanted)) {
    const advice = await nextHint(lab, world, id);
    if (advice) return hintStep(advice, id, Math.min(Math.max(step, 0), LAST_HINT_STEP));
  }
  return null;
}

/** The next hint for a goal, or for a trial or promise that has failed. Its command was tried in a copy. */
export async function nextHint(lab: Lab, world: World, id: string): Promise<Advice | null> {
  if (world.lab?.handedIn || !lab.hasHints) return null;
  if ((await isOpen(lab, world, id)) || lab.exam.some((trial) => trial.id === id))
    return (await (await import('./hint-to-wait')).waitAdvice(lab, world, id)) ?? latestAdvice(lab, world, id);

  const isLatent = lab.goals.some((goal) => goal.id === id && goal.latent);
  return isLatent ? (await import('./advice')).latentAdvice(lab, world, id) : null;
}

const isOpen = async (lab: Lab, world: World, id: string) =>
  (await unmetVisibleGoals(lab, world)).some(({ goal }) => goal === id);

/** A trial may have the id of a goal, which comes first. */
async function adviceOn(lab: Lab, world: World, id: string): Promise<Advice | null> {
  if (await isOpen(lab, world, id)) return (await import('./advice')).adviceFor(lab, world, id);
  return lab.exam.some((trial) => trial.id === id && trial.disaster)
    ? (await import('./hint-for-disaster')).disasterAdvice(lab, world, id)
    : (await import('./hint-for-trial')).trialAdvice(lab, world, id);
}

const latest = new WeakMap<Lab, Map<string, { situation: readonly unknown[]; advice: Advice | null }>>();

/** Advice takes experiments, and the page asks for it after every grading. It is reused while only time passes. */
async function latestAdvice(lab: Lab, world: World, goal: string): Promise<Advice | null> {
  const { ladderFor } = await import('./advice');
  const situation = [
    JSON.stringify(await grade(lab, world)),
    ladderFor(lab, world, goal),
    world.faults,
    ...Object.values(world.machines).flatMap(({ power, root, volumes, devices, units, network, pacemaker }) => [
      power,
      root,
      volumes,
      devices,
      units,
      network,
      pacemaker?.cib,
    ]),
  ];
  const known = latest.get(lab)?.get(goal);
  if (known?.situation.length === situation.length && known.situation.every((part, at) => part === situation[at]))
    return known.advice;
  const advice = await adviceOn(lab, world, goal);
  latest.set(lab, (latest.get(lab) ?? new Map()).set(goal, { situation, advice }));
  return advice;
}

function hintStep({ nudge, diagnosis, command, instruction = NO_COMMAND }: Advice, goal: string, step: number): Hint {
  const typed = command ? { ko: `${command.machine}에서 입력합니다.`, en: `Type on ${command.machine}:` } : instruction;
  const text = [nudge, diagnosis, typed][step] as Translated;
  return { goal, step, steps: HINT_STEPS, text, type: step === LAST_HINT_STEP ? command : null };
}
