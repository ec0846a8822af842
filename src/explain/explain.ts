import type { Check, Lab, Trial } from '../lab/format/model';
import { asHandedIn } from '../lab/grading/after-actions';
import type { Failure } from '../lab/grading/failure';
import { grade, worldToGrade } from '../lab/grading/goals';
import type { World } from '../world/world';
import type { Answer } from './answer';
import { asHidden, explanationOf, followedBy } from './card/explanation-of';
import { explainedBy, type Foreseen, foreseenIn } from './card/misconception';
import { withRepairs } from './card/repairs';
import { breakingLine } from './chain/breaking-line';
import { isContinuation } from './chain/continuation';
import { historyOf } from './chain/history';
import { type Inquiry, isMeantAsFinished } from './chain/inquiry';
import { causeWithoutCure } from './chain/obstacles';
import { confirmationIn } from './confirmation';
import type { Explanation } from './explanation';
import { answerTo, chainOf } from './find-answer';
import { modelFor } from './model/model';
import { withoutOtherFaults } from './other-faults';
import type { Repair } from './repair/repair';
import { failureIn, holdsEntirely, type Standing, type Subject, standingOf } from './subject';
import { cameToRest, type Replay } from './work/replay';

/** About as many experiments as a hard case takes. */
const EXPERIMENTS_EXPECTED = 60;
const CARDS_MAX = 3;
/** Enough for two more nodes and a restart. */
const CONTINUATIONS_MAX = 3;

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

async function asGraded(lab: Lab, question: Question, world: World): Promise<World> {
  if (!('goal' in question)) return world;

  const handedIn = await asHandedIn(world);
  const repaired = await withoutOtherFaults(lab, question.goal, handedIn);
  return repaired === handedIn ? world : cameToRest(lab, repaired);
}

/** Null if all that is asked about holds. */
async function inquiryInto(
  work: Replay,
  question: Question,
  graded: World,
  beforeExperiment: Inquiry['beforeExperiment'],
  earlierRepairs: Inquiry['earlierRepairs'] = [],
): Promise<Inquiry | null> {
  const failed = 'trials' in question ? question.trials : [];

  for (const part of 'goal' in question ? [question] : failed.map((id) => ({ trials: [id] }))) {
    const subject = subjectOf(work.lab, part);
    const standing = await standingOf(subject, graded);
    if (holdsEntirely(standing)) continue;

    const [check, failure] = firstFailure(standing);
    const model = await modelFor(work, 'goal' in subject ? subject.goal : undefined);
    const confirm = confirmationIn(work, graded, subject, failed, await model.replay?.end());
    const world = await asHandedIn(graded);
    return { work, model, subject, world, graded, standing, check, failure, confirm, beforeExperiment, earlierRepairs };
  }
  return null;
}

/** Adds the repair, and up to `room` cards for the causes that it brings to light. `own` is the world without any repair. */
async function withRepair(
  inquiry: Inquiry,
  question: Question,
  answer: Answer,
  found: Explanation,
  room: number,
  own = inquiry.graded,
): Promise<Explanation> {
  const { work, beforeExperiment } = inquiry;
  const { blames } = answer.cause;
  const repair = await answer.repair();
  const commands = [...(repair?.commands ?? [])];

  const isDue = ({ cause }: Answer) => cause.kind !== 'next' || isMeantAsFinished(inquiry);
  const after = async (latest: Repair | null) => {
    const typed = [...inquiry.earlierRepairs, ...commands];
    const rest = latest?.world && (await inquiryInto(work, question, latest.world, beforeExperiment, typed));
    const next = rest && room > 0 && isDue(answer) ? await chainOf(rest) : null;
    const ownFailure = rest && next && (await failureIn(rest.check, own));
    return { rest, next: next && isDue(next) ? next : null, ownFailure };
  };

  // What only the repair has made fail is its own next step, and no cause.
  let { rest, next, ownFailure } = await after(repair);
  for (let round = 0; next && (isContinuation(next.links, blames) || !(ownFailure || next.blamed[0])); round++) {
    const more = round < CONTINUATIONS_MAX ? await next.repair() : null;
    commands.push(...(more?.commands ?? []));
    ({ rest, next, ownFailure } = await after(more));
  }

  const repaired = { ...found, repair: repair && commands, isRepaired: rest === null };
  const explanation = { ...repaired, cards: withRepairs(repaired, blames) };
  if (!rest || !next) return explanation;

  const further = await explanationOf(rest, next.cause, next.cured);
  const second = ownFailure?.reason.en === rest.failure.reason.en ? further : asHidden(further);
  const later = await withRepair(rest, question, next, second, room - second.cards.length, own);
  return later.repair ? followedBy(explanation, later) : explanation;
}

/** A next step, or half a repair, may be about something else. A repair must end the misconception's effect. */
async function withAptRepair(inquiry: Inquiry, question: Question, { idea, written }: Foreseen, found: Answer | null) {
  const answer = found?.cause.kind === 'next' ? await chainOf(inquiry) : found;
  const { repair, isRepaired } = answer ? await withRepair(inquiry, question, answer, written, CARDS_MAX - 1) : written;
  const isApt = answer && (isRepaired || !idea.isIn(answer.cured));

  const repaired: Explanation = { ...written, repair: isApt ? repair : null, isRepaired };
  return { ...repaired, cards: withRepairs(repaired, []) };
}

/** Finds the causes of a failure in the student's work, and their repair. Null if nothing fails. */
export async function explain(
  work: Replay,
  question: Question,
  options: ExplainOptions = {},
): Promise<Explanation | null> {
  let experiments = 0;
  const beforeExperiment = () => {
    experiments++;
    return options.progress?.(experiments, Math.max(experiments + 1, EXPERIMENTS_EXPECTED));
  };

  const { lab } = work;
  const world = await (options.present ? cameToRest(lab, worldToGrade(options.present)) : work.end());
  const inquiry = await inquiryInto(work, question, await asGraded(lab, question, world), beforeExperiment);
  if (!inquiry) return null;

  const { subject, standing } = inquiry;
  const isQuestion = 'goal' in subject && subject.goal.question;
  const foreseen = isQuestion ? undefined : await foreseenIn(inquiry);

  // A typed command is evidence enough. An effect alone may not be what fails, so the search goes first.
  const answer = isQuestion || foreseen?.idea.command ? null : await answerTo(inquiry);
  if (foreseen && !answer?.cause.blames[0]?.quotes.length) {
    if (options.withoutRepair) return foreseen.written;

    options.onCause?.(foreseen.written);
    return withAptRepair(inquiry, question, foreseen, foreseen.idea.command ? await answerTo(inquiry) : answer);
  }

  if (!answer) {
    const cause = isQuestion ? null : ((await causeWithoutCure(inquiry)) ?? (await breakingLine(inquiry)) ?? null);
    const uncured: Explanation = {
      ...(await explanationOf(inquiry, cause)),
      ...(cause && { repair: null, isRepaired: false }),
      ...(isQuestion && { isQuestion: true }),
      replays: experiments,
    };
    return { ...uncured, cards: withRepairs(uncured, []) };
  }

  const { check, cured } = answer;
  const cause = foreseen ? explainedBy(foreseen.idea, answer, inquiry) : answer.cause;
  // Those before the subject have passed this time.
  const failed =
    'trials' in question && 'trial' in subject ? question.trials.slice(question.trials.indexOf(subject.trial.id)) : [];
  const explanation = {
    ...(await explanationOf({ ...inquiry, check, failure: standing.get(check) as Failure }, cause, cured)),
    trials: [...failed.slice(0, 1), ...(await passedIn(cured, lab, failed.slice(1)))],
    replays: experiments,
  };
  if (options.withoutRepair) return explanation;

  options.onCause?.(explanation);
  return withRepair(inquiry, question, answer, explanation, CARDS_MAX - explanation.cards.length);
}

async function passedIn(world: World, { exam }: Lab, ids: readonly string[]): Promise<string[]> {
  const passed: string[] = [];
  for (const trial of exam) if (ids.includes(trial.id) && !(await failureIn(trial, world))) passed.push(trial.id);
  return passed;
}
