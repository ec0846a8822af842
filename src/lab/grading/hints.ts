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

/** One step of the hint that fits the world, or null. `goal` may be a disaster's id, and null means the first unmet goal. */
export async function hintFor(lab: Lab, world: World, goal: string | null, step: number): Promise<Hint | null> {
  if (world.lab?.handedIn || !lab.hasHints) return null;
  const open = (await unmetVisibleGoals(lab, world)).map((verdict) => verdict.goal);
  const latent = lab.goals.flatMap(({ id, latent }) => (latent ? id : []));
  const wanted = goal ?? open[0] ?? latent[0];
  if (wanted === undefined) return null;

  const isAsked = open.includes(wanted) || isDisaster(lab, wanted);
  if (!isAsked && !latent.includes(wanted)) return null;

  const advice = isAsked
    ? await latestAdvice(lab, world, wanted)
    : await (await import('./advice')).latentAdvice(lab, world, wanted);
  return advice && hintStep(advice, wanted, Math.min(Math.max(step, 0), LAST_HINT_STEP));
}

const isDisaster = ({ exam }: Lab, id: string) => exam.some((trial) => trial.id === id && trial.disaster);

const latest = new WeakMap<Lab, Map<string, { situation: readonly unknown[]; advice: Advice | null }>>();

/** Advice takes experiments, and the page asks for it after every grading. It is reused while only time passes. */
async function latestAdvice(lab: Lab, world: World, goal: string): Promise<Advice | null> {
  const { adviceFor, ladderFor } = await import('./advice');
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
  const advice = isDisaster(lab, goal)
    ? await (await import('./hint-for-disaster')).disasterAdvice(lab, world, goal)
    : await adviceFor(lab, world, goal);
  latest.set(lab, (latest.get(lab) ?? new Map()).set(goal, { situation, advice }));
  return advice;
}

function hintStep({ nudge, diagnosis, command, instruction = NO_COMMAND }: Advice, goal: string, step: number): Hint {
  const typed = command ? { ko: `${command.machine}에서 입력합니다.`, en: `Type on ${command.machine}:` } : instruction;
  const text = [nudge, diagnosis, typed][step] as Translated;
  return { goal, step, steps: HINT_STEPS, text, type: step === LAST_HINT_STEP ? command : null };
}
