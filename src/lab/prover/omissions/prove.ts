/** Proves that each command of a solution is needed: without it, a goal or a trial fails. */
import type { ScriptStep } from '../../../simulation/scripts/script';
import type { Translated } from '../../../text/translated';
import type { World } from '../../../world/world';
import type { Lab } from '../../format/model';
import { precautionOf } from '../../format/precaution';
import { LabError, problemIn } from '../../format/problem';
import { grade, gradeQuickly } from '../../grading/goals';
import { findingOf, type ProofLog } from '../finding';
import { waitsOrCleansUp } from '../inessential';
import { PROOFS } from '../messages';
import type { Played } from '../mutants';
import { isUnchecked } from '../unchecked';
import { commandOmissions, type Omission, stepOmission } from './omission';

interface Context extends Played {
  readonly lab: Lab;
  readonly log: ProofLog;
  readonly wholeLines?: boolean;
  /** Plays steps from the world before the omission, and lets it settle. */
  readonly endOf: (steps: readonly ScriptStep[]) => Promise<World>;
  /** The id of the first trial that counts and fails, if there is one. */
  readonly failedTrial: (world: World) => Promise<string[]>;
}

interface Outcome {
  /** The goals, or else the trial, that notice the omission. A part of a chain has only the first. */
  readonly goals: readonly string[];
  readonly excuse?: Translated | null;
}

/** Leaves out the step `at`, and then each command that it chains. Returns the end without the step, if it was played. */
export async function proveOmissions(context: Context, at: number, subject: string): Promise<World | undefined> {
  const { lab, script, states } = context;
  const whole = stepOmission(script.steps, at, states);

  const precaution = precautionOf(lab, script.file, whole.omitted);
  if (precaution) {
    const excuse = {
      ko: `검사하지 않는 것으로 표시되어 있습니다: ${precaution}`,
      en: `is marked as needing no check: ${precaution}`,
    };
    report(context, whole, subject, { goals: [], excuse });
    return undefined;
  }

  const { end, ...outcome } = await outcomeOf(context, whole, unmetGoals);
  report(context, whole, subject, outcome);
  if (outcome.goals.length === 0 || context.wholeLines) return end;

  for (const part of commandOmissions(script.steps, at, states)) {
    const named = `${subject} (${part.omitted.command.split('\n', 1)[0]})`;
    report(context, part, named, await outcomeInChain(context, part));
  }

  return end;
}

/** A loop may never end without one of its commands, which must not end the proof. */
async function outcomeInChain(context: Context, omission: Omission): Promise<Outcome> {
  if (waitsOrCleansUp(omission.omitted, context.states[0] as World))
    return { goals: [], excuse: await omission.excuse() };

  try {
    return await outcomeOf(context, omission, firstUnmetGoal);
  } catch (error) {
    if (!(error instanceof LabError)) throw error;

    return { goals: [], excuse: { ko: '풀이가 끝나려면 필요합니다', en: 'is needed for the solution to end' } };
  }
}

async function outcomeOf(
  context: Context,
  omission: Omission,
  findUnmet: typeof unmetGoals,
): Promise<Outcome & { end: World }> {
  const end = await context.endOf(omission.rest);
  const goals = await findUnmet(context.lab, end);
  if (goals.length > 0) return { end, goals };

  const excuse = await omission.excuse();
  return { end, excuse, goals: excuse ? [] : await context.failedTrial(end) };
}

const unmetGoals = async (lab: Lab, world: World): Promise<string[]> =>
  (await grade(lab, world)).flatMap(({ goal, verdict }) => (verdict === 'met' ? [] : goal));

/** Most omissions show in a quick check, so takeovers and other samples come last. */
async function firstUnmetGoal(lab: Lab, world: World): Promise<string[]> {
  for (const goal of lab.goals) {
    const verdicts = await gradeQuickly({ ...lab, goals: [goal] }, world);
    if (verdicts.some(({ verdict, isChecking }) => verdict !== 'met' && !isChecking)) return [goal.id];
  }

  return (await unmetGoals(lab, world)).slice(0, 1);
}

function report(context: Context, { omitted }: Omission, subject: string, outcome: Outcome): void {
  const { lab, log, script } = context;
  const { line, command } = omitted;
  const { goals, excuse } = outcome;

  const title = excuse
    ? { ko: `${subject} 줄은 ${excuse.ko}`, en: `${subject} ${excuse.en}` }
    : { ko: `${subject} 줄을 빼면 알아챕니다`, en: `leaving out ${subject} is noticed` };
  const problems = goals.length > 0 || excuse ? [] : [problemIn(script.file, PROOFS.unnoticed(command), line)];
  const finding = findingOf('omission', title, problems, {
    detail: excuse ? '' : `by ${goals.join(', ')}`,
    step: { file: script.file, line, command },
    goals,
  });

  // An exempt step stays a warning, so that no proof is silent about what the lab doesn't check.
  if (isUnchecked(lab, omitted)) log.advise(finding);
  else log.add(finding);
}
