import type { Lab } from '../lab/format/model';
import { grade, worldToGrade } from '../lab/grading/goals';
import type { World } from '../world/world';
import type { Blame } from './blame';
import { breachBehind } from './broken-invariant';
import type { Explanation } from './explanation';
import { explanationOf } from './explanation-of';
import { type Inquiry, inquiryInto } from './inquiry';
import { lostGoalOf } from './lost-goal';
import { lossBehind } from './lost-orders';
import { misconceptionBehind } from './misconception';
import { withNextHint } from './next-hint';
import { ruleBehind } from './rules';
import { observationOf } from './seen/observation';
import { candidatesOf } from './slip/candidates';
import { findSlip, REPLAYS_MAX } from './slip/search';
import { failureIn, type Subject } from './subject';
import { cameToRest, type Replay } from './work/replay';

/** A goal, or the trials that have failed. The first of these that still fails is explained. */
export type Question = { readonly goal: string } | { readonly trials: readonly string[] };

export interface ExplainOptions {
  /** Where the student is now. Default: the end of the replay. */
  readonly present?: World;
  /** Awaited before each replay. What it throws ends the work. */
  readonly progress?: (done: number, of: number) => void | Promise<void>;
  /** Receives the explanation before its hint is tried. */
  readonly onCause?: (explanation: Explanation) => void;
  readonly withoutRepair?: boolean;
  /** Also finds out `isRepaired`, which no card shows. For a trial, that plays the whole trial once more. */
  readonly checksRepair?: boolean;
}

/** The first thing that is wrong with a world: a goal that only undo brings back, a required goal, a trial of the exam, or another goal that is no optional question. Null if nothing is. */
export async function firstQuestion(lab: Lab, world: World): Promise<Question | null> {
  const lost = lostGoalOf(lab, world);
  if (lost) return { goal: lost.id };

  const verdicts = await grade(lab, world);
  const unmet = lab.goals
    .filter((_, at) => verdicts[at]?.verdict !== 'met')
    .filter(({ level, question }) => level === 'required' || !question);
  const required = unmet.filter(({ level }) => level === 'required');
  // An unanswered question says less about the work than any other required goal, or a trial.
  const goal = required.find(({ question }) => !question) ?? required[0] ?? unmet[0];
  if (goal?.level === 'required' && !goal.question) return { goal: goal.id };

  for (const trial of lab.exam) if (await failureIn(trial, world)) return { trials: [trial.id] };
  return goal ? { goal: goal.id } : null;
}

function subjectsOf({ goals, exam }: Lab, question: Question): Subject[] {
  const subjects =
    'goal' in question
      ? goals.filter(({ id }) => id === question.goal).map((goal) => ({ goal }))
      : exam.filter(({ id }) => question.trials.includes(id)).map((trial) => ({ trial }));

  if (subjects.length === 0) throw new Error(`the lab has no such goal or trial: ${JSON.stringify(question)}`);
  return subjects;
}

async function blameFor(inquiry: Inquiry, beforeReplay: () => void | Promise<void>): Promise<Blame | undefined> {
  const idea = misconceptionBehind(inquiry);
  const harm = (await lossBehind(inquiry)) ?? (await breachBehind(inquiry));
  if (harm) return { ...harm, label: idea?.label ?? harm.label, rule: idea?.rule };
  if (idea?.quotes.length) return idea;

  // An idea without a line may only say that something is missing, and so it is after a misspelled word.
  const candidates = candidatesOf(inquiry).filter(({ isMisspelled }) => isMisspelled || !idea);
  return (await findSlip(inquiry, candidates, beforeReplay)) ?? idea ?? ruleBehind(inquiry);
}

async function explainFailure(inquiry: Inquiry, options: ExplainOptions): Promise<Explanation> {
  const { subject } = inquiry;
  if ('goal' in subject && subject.goal.question)
    return {
      ...explanationOf(inquiry, await observationOf(inquiry)),
      repair: null,
      isRepaired: false,
      isQuestion: true,
    };

  let replays = 0;
  const beforeReplay = () => {
    replays++;
    return options.progress?.(replays, REPLAYS_MAX + 1);
  };

  const isDisaster = 'trial' in subject && Boolean(subject.trial.disaster);
  // Many designs survive a disaster, so no line is wrong for differing from one of them.
  const blame = isDisaster ? undefined : await blameFor(inquiry, beforeReplay);

  const explanation: Explanation = {
    ...explanationOf(inquiry, await observationOf(inquiry, blame !== undefined), blame),
    replays,
    ...(isDisaster && { isDisaster: true }),
  };
  if (options.withoutRepair) return explanation;

  options.onCause?.(explanation);
  return withNextHint(explanation, inquiry, options.checksRepair);
}

/** Makes the card of a failure in the student's work. Null if nothing fails. */
export async function explain(
  work: Replay,
  question: Question,
  options: ExplainOptions = {},
): Promise<Explanation | null> {
  const { lab } = work;
  const end = await (options.present ? cameToRest(lab, worldToGrade(options.present)) : work.end());

  for (const subject of subjectsOf(lab, question)) {
    const inquiry = await inquiryInto(work, subject, end);
    if (inquiry) return explainFailure(inquiry, options);
  }
  return null;
}
