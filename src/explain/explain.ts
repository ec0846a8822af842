import { distinctBy } from '../analysis/review/rule';
import type { Check, Lab, Trial } from '../lab/format/model';
import type { Failure } from '../lab/grading/failure';
import { grade } from '../lab/grading/goals';
import type { World } from '../world/world';
import { historyOf } from './chain/history';
import { mechanismOf } from './chain/mechanism';
import { causeWithoutCure } from './chain/obstacles';
import { confirmationIn } from './confirmation';
import type { Explanation } from './explanation';
import { answerTo } from './find-answer';
import { modelFor } from './model/model';
import { lookAt, seenOf } from './observation';
import { failureIn, holdsEntirely, type Standing, type Subject, standingOf } from './subject';
import { cameToRest, type Replay } from './work/replay';

/** About as many experiments as a hard case takes. */
const EXPERIMENTS_EXPECTED = 60;

/** A goal, or the trials that have failed. The first of these is explained, and the others are tried with its cause. */
export type Question = { readonly goal: string } | { readonly trials: readonly string[] };

export interface ExplainOptions {
  /** Where the student is now. Default: the end of the replay. */
  readonly present?: World;
  /** Awaited before each experiment. What it throws ends the work. */
  readonly progress?: (done: number, of: number) => void | Promise<void>;
  /** Receives the explanation before its repair is looked for. */
  readonly onCause?: (explanation: Explanation) => void;
  readonly withoutRepair?: boolean;
}

/** The first thing that is wrong with a world: a required goal, a trial of the exam, or another goal that is no optional question. Null if nothing is. */
export async function firstQuestion(lab: Lab, world: World): Promise<Question | null> {
  const verdicts = await grade(lab, world);
  const unmet = lab.goals
    .filter((_, at) => verdicts[at]?.verdict !== 'met')
    .filter(({ level, question }) => level === 'required' || !question);
  // An unanswered question says less about the work than any other goal.
  const goal = unmet.find(({ level, question }) => level === 'required' && !question) ?? unmet[0];
  if (goal?.level === 'required' && !goal.question) return { goal: goal.id };

  const trials: string[] = [];
  for (const trial of lab.exam) if (await failureIn(trial, world)) trials.push(trial.id);
  if (trials.length > 0) return { trials };
  return goal ? { goal: goal.id } : null;
}

function subjectOf(lab: Lab, question: Question): Subject {
  const goal = 'goal' in question && lab.goals.find(({ id }) => id === question.goal);
  if (goal) return { goal };
  const trial = 'trials' in question && lab.exam.find(({ id }) => id === question.trials[0]);
  if (trial) return { trial };
  throw new Error(`the lab has no such goal or trial: ${JSON.stringify(question)}`);
}

const firstFailure = (standing: Standing) => [...standing].find(([, failure]) => failure) as [Check | Trial, Failure];

/** Does what every explanation of the work needs, whatever the question. */
export async function prepare(work: Replay): Promise<void> {
  const { replay } = await modelFor(work);
  historyOf(work);
  if (replay) historyOf(replay);
}

/** Finds the cause of a failure in the student's work, and its repair. Null if nothing fails. */
export async function explain(
  work: Replay,
  question: Question,
  options: ExplainOptions = {},
): Promise<Explanation | null> {
  const { lab } = work;
  const subject = subjectOf(lab, question);
  const world = await (options.present ? cameToRest(lab, options.present) : work.end());
  const standing = await standingOf(subject, world);
  if (holdsEntirely(standing)) return null;

  let experiments = 0;
  const observed = async (check: Check | Trial): Promise<Explanation> => {
    const failure = standing.get(check) as Failure;
    return {
      subject:
        'goal' in subject
          ? { kind: 'goal', id: subject.goal.id, title: subject.goal.text }
          : { kind: 'trial', id: subject.trial.id, title: subject.trial.title },
      seen: seenOf(failure, standing, world),
      look: await lookAt(check, failure, world),
      cause: null,
      cards: [],
      trials: [],
      replays: experiments,
    };
  };
  const [check, failure] = firstFailure(standing);
  if ('goal' in subject && subject.goal.question) return { ...(await observed(check)), isQuestion: true };

  const failed = 'trials' in question ? question.trials : [];
  const model = await modelFor(work, 'goal' in subject ? subject.goal : undefined);
  const confirm = confirmationIn(work, world, subject, failed, await model.replay?.end());
  const beforeExperiment = () => {
    experiments++;
    return options.progress?.(experiments, Math.max(experiments + 1, EXPERIMENTS_EXPECTED));
  };
  const inquiry = { work, model, subject, world, standing, check, failure, confirm, beforeExperiment };
  const answer = await answerTo(inquiry);
  if (!answer) {
    const cause = await causeWithoutCure(inquiry);
    return { ...(await observed(check)), ...(cause && { cause, repair: null, isRepaired: false }) };
  }

  const { cause, cured } = answer;
  const mechanism =
    cause.mechanism ??
    (cause.kind === 'next' && cause.lines.length === 0 && 'goal' in subject
      ? undefined
      : await mechanismOf(inquiry, standing.get(answer.check) as Failure, answer));
  const lines = distinctBy(cause.lines, ({ number, machine, text }) => `${number} ${machine} ${text}`);
  const explanation = {
    ...(await observed(answer.check)),
    cause: { ...cause, lines, ...(mechanism && { mechanism }) },
    trials: [...failed.slice(0, 1), ...(await passedIn(cured, lab, failed.slice(1)))],
  };
  if (options.withoutRepair) return explanation;

  options.onCause?.(explanation);
  const repair = await answer.repair();
  const isRepaired = repair?.world !== undefined && (await passesIn(repair.world, lab, question));
  return { ...explanation, repair: repair?.commands ?? null, isRepaired };
}

/** Whether all that was asked about holds: the whole goal, or every trial that had failed. */
async function passesIn(world: World, lab: Lab, question: Question): Promise<boolean> {
  for (const part of 'goal' in question ? [question] : question.trials.map((id) => ({ trials: [id] })))
    if (!holdsEntirely(await standingOf(subjectOf(lab, part), world))) return false;
  return true;
}

async function passedIn(world: World, { exam }: Lab, ids: readonly string[]): Promise<string[]> {
  const passed: string[] = [];
  for (const trial of exam) if (ids.includes(trial.id) && !(await failureIn(trial, world))) passed.push(trial.id);
  return passed;
}
