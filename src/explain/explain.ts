import type { Check, Lab, Trial } from '../lab/format/model';
import { asHandedIn } from '../lab/grading/after-actions';
import type { Failure } from '../lab/grading/failure';
import { grade, worldToGrade } from '../lab/grading/goals';
import type { World } from '../world/world';
import type { Answer } from './answer';
import { asHidden, explanationOf, followedBy } from './card/explanation-of';
import { explainedBy, type Foreseen, foreseenIn, isBystander } from './card/misconception';
import { withRepairs } from './card/repairs';
import { breakingLine, quotedSetting } from './chain/breaking-line';
import { isAboutAbsent, isContinuation } from './chain/continuation';
import { historyOf } from './chain/history';
import { type Inquiry, isMeantAsFinished } from './chain/inquiry';
import { causeWithoutCure } from './chain/obstacles';
import { confirmationIn } from './confirmation';
import { doesHarm } from './evidence/harm';
import { ideaBehind } from './evidence/idea';
import { isSoundCorrection, isSoundRepair, isSoundStep } from './evidence/repair';
import { type Verified, verify } from './evidence/verify';
import type { Explanation } from './explanation';
import { answerTo, chainOf } from './find-answer';
import { modelFor } from './model/model';
import { withoutOtherFaults } from './other-faults';
import { withCleanup } from './repair/cleanup';
import type { Repair } from './repair/repair';
import { remedyOf } from './report';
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

/** An explanation with a repair that has passed the check, and may still be unsound. */
interface Proposal {
  readonly explanation: Explanation;
  /** The causes on its cards. */
  readonly told: readonly [Verified, ...Verified[]];
  /** The copy in which the repair was typed. */
  readonly repaired?: World;
}

/** Adds the repair, and up to `room` cards for the causes that it brings to light. `own` is the world without any repair. */
async function proposedRepair(
  inquiry: Inquiry,
  question: Question,
  answer: Answer,
  { explanation: found, told }: Proposal,
  room: number,
  own = inquiry.graded,
): Promise<Proposal> {
  const { work, beforeExperiment } = inquiry;
  const { blames } = answer.cause;
  const repair = await withCleanup(work.lab, await answer.repair());
  const commands = [...(repair?.commands ?? [])];
  let repaired = repair?.world;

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
  const isNextStep = ({ links, blamed }: NonNullable<typeof next>) =>
    isContinuation(links, blames) || (blamed.length === 0 && (!ownFailure || isAboutAbsent(links, own)));

  for (let round = 0; next && isNextStep(next); round++) {
    const more = round < CONTINUATIONS_MAX ? await next.repair() : null;
    commands.push(...(more?.commands ?? []));
    repaired = more?.world ?? repaired;
    ({ rest, next, ownFailure } = await after(more));
  }

  const withCommands = { ...found, repair: repair && commands, isRepaired: rest === null };
  const explanation = { ...withCommands, cards: withRepairs(withCommands, told[0].blames) };
  if (!rest || !next) return { explanation, told, repaired };

  const verified = await verify(rest, next.cause, next.cured);
  const further = explanationOf(verified);
  const second = ownFailure?.reason.en === rest.failure.reason.en ? further : asHidden(further);
  const left = room - second.cards.length;
  const later = await proposedRepair(rest, question, next, { explanation: second, told: [verified] }, left, own);
  if (!later.explanation.repair) return { explanation, told, repaired };

  return {
    explanation: followedBy(explanation, later.explanation),
    told: [...told, ...later.told],
    repaired: later.repaired ?? repaired,
  };
}

function unrepaired(found: Explanation): Explanation {
  const explanation = { ...found, ...(found.cause && { repair: null, isRepaired: false }) };
  return { ...explanation, cards: withRepairs(explanation, []) };
}

/** Whether the commands that the cards would offer have their evidence. */
async function isSound(
  inquiry: Inquiry,
  { explanation, told, repaired }: Proposal,
  { cured }: Answer,
): Promise<boolean> {
  const { commands } = remedyOf(explanation);
  if (commands.length === 0) return true;
  if (explanation.repair && (await doesHarm(told, commands))) return false;

  // A step of a lab that is still in progress has no mistake to remove.
  if (explanation.cause?.kind === 'next' && !isMeantAsFinished(inquiry)) return isSoundStep(inquiry, commands);
  return repaired ? isSoundRepair(told, repaired) : isSoundCorrection(inquiry, cured);
}

/** The only way by which a repair gets onto a card. Each of `answers` is asked for only if those before it are unsound. */
async function withSoundRepair(
  inquiry: Inquiry,
  question: Question,
  verified: Verified,
  found: Explanation,
  answers: readonly (() => Promise<Answer | null>)[],
): Promise<Explanation> {
  const room = CARDS_MAX - found.cards.length;

  for (const find of answers) {
    const answer = await find();
    if (!answer) break;

    const start: Proposal = { explanation: found, told: [verified] };
    const proposal = await proposedRepair(inquiry, question, answer, start, room);
    if (await isSound(inquiry, proposal, answer)) return proposal.explanation;
  }

  // Typed after an undo, the corrected commands would be the same repair.
  return unrepaired({ ...found, cause: found.cause && { ...found.cause, corrected: [] } });
}

/** The next step alone would leave a misconception's effect, and may be about something else. */
const wholeAnswer = async (inquiry: Inquiry, answer: Answer | null) =>
  answer?.cause.kind === 'next' ? chainOf(inquiry) : answer;

/** The cards of a misconception. The search only adds a repair, which must end its effect. */
async function explainForeseen(
  inquiry: Inquiry,
  question: Question,
  { idea, cause }: Foreseen,
  answer: Answer | null,
  options: ExplainOptions,
): Promise<Explanation> {
  const { subject } = inquiry;
  const verified = await verify(inquiry, cause);
  const written = { ...explanationOf(verified), trials: 'trial' in subject ? [subject.trial.id] : [] };
  if (options.withoutRepair) return written;

  options.onCause?.(written);
  return withSoundRepair(inquiry, question, verified, written, [
    () => wholeAnswer(inquiry, answer),
    () => chainOf({ ...inquiry, hasMistake: idea.isIn }),
  ]);
}

async function explainUncured(inquiry: Inquiry): Promise<Explanation> {
  const cause =
    (await causeWithoutCure(inquiry)) ??
    quotedSetting(inquiry, inquiry.failure.reason.en) ??
    (await breakingLine(inquiry));

  return unrepaired(explanationOf(await verify(inquiry, cause ?? null)));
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
  if ('goal' in subject && subject.goal.question)
    return unrepaired({ ...explanationOf(await verify(inquiry, null)), isQuestion: true });

  // Many designs survive a disaster, and one that passes in a copy needn't be the student's.
  if ('trial' in subject && subject.trial.disaster)
    return unrepaired({ ...explanationOf(await verify(inquiry, null)), isDisaster: true });

  const answer = await answerTo(inquiry);
  const foreseen = await ideaBehind(await foreseenIn(inquiry), answer, inquiry);

  // An idea that names its command knows the line better than the search.
  if (foreseen && (!answer || foreseen.idea.command))
    return explainForeseen(inquiry, question, foreseen, answer, options);
  if (!answer) return { ...(await explainUncured(inquiry)), replays: experiments };

  const { check, cured } = answer;
  const cause = foreseen ? await explainedBy(foreseen.idea, answer, inquiry) : answer.cause;
  const verified = await verify({ ...inquiry, check, failure: standing.get(check) as Failure }, cause, cured);
  const [first] = verified.blames;
  if (foreseen && !first?.quotes.length && !(first?.idea && isBystander(foreseen, answer, inquiry)))
    return explainForeseen(inquiry, question, foreseen, answer, options);

  // Those before the subject have passed this time.
  const failed =
    'trials' in question && 'trial' in subject ? question.trials.slice(question.trials.indexOf(subject.trial.id)) : [];
  const explanation = {
    ...explanationOf(verified),
    trials: [...failed.slice(0, 1), ...(await passedIn(cured, lab, failed.slice(1)))],
    replays: experiments,
  };
  if (options.withoutRepair) return explanation;

  options.onCause?.(explanation);
  return withSoundRepair(inquiry, question, verified, explanation, [
    async () => (first?.idea ? wholeAnswer(inquiry, answer) : answer),
  ]);
}

async function passedIn(world: World, { exam }: Lab, ids: readonly string[]): Promise<string[]> {
  const passed: string[] = [];
  for (const trial of exam) if (ids.includes(trial.id) && !(await failureIn(trial, world))) passed.push(trial.id);
  return passed;
}
