import type { Check, Lab, Trial } from '../lab/format/model';
import type { Failure } from '../lab/grading/failure';
import { grade, gradeQuickly, type Verdict } from '../lab/grading/goals';
import { shortened } from '../lab/grading/quoted-command';
import { runTrial } from '../lab/grading/trial';
import { firstOutputLine } from '../simulation/scripts/sandbox';
import type { World } from '../world/world';
import { causeOf } from './cause';
import { type Confirm, confirmationIn } from './confirmation';
import { candidatesOf } from './edits/candidates';
import { isTypo, verbOf } from './edits/tokens';
import type { Explanation } from './explanation';
import { mechanismOf } from './mechanism';
import { MESSAGES } from './messages';
import { diagnosisOf, lookAt, seenOf } from './observation';
import { repairOf } from './repair/repair';
import { type Finding, Search, type SearchProgress } from './search';
import { holdsEntirely, type Standing, type Subject, standingOf } from './subject';
import { cameToRest, type PlayedLine, type Replay } from './work/replay';

/** Longer work isn't searched, since each replay would take too long. */
const LINES_MAX = 400;
const NOT_SEARCHED = { finding: null, replays: 0 };

/** A goal, or the trials that have failed. The first of these is explained, and the others are tried with its cause. */
export type Question = { readonly goal: string } | { readonly trials: readonly string[] };

export interface ExplainOptions {
  /** Where the student is now. Default: the end of the replay. */
  readonly present?: World;
  readonly progress?: SearchProgress;
  /** Receives the explanation before its repair is looked for. */
  readonly onCause?: (explanation: Explanation) => void;
  readonly withoutRepair?: boolean;
}

/** The first thing that is wrong with a world: a required goal, a trial of the exam, or another goal. Null if nothing is. */
export async function firstQuestion(lab: Lab, world: World): Promise<Question | null> {
  const verdicts = await grade(lab, world);
  const unmet = lab.goals.filter((_, at) => verdicts[at]?.verdict !== 'met');
  // An unanswered question says less about the work than any other goal.
  const goal = unmet.find(({ level, question }) => level === 'required' && !question) ?? unmet[0];
  if (goal?.level === 'required' && !goal.question) return { goal: goal.id };

  const trials: string[] = [];
  for (const trial of lab.exam) if ((await runTrial(trial, world)).verdict !== 'passed') trials.push(trial.id);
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

/** Finds the cause of a failure in the student's work, and its repair. Null if nothing fails. */
export async function explain(
  work: Replay,
  question: Question,
  options: ExplainOptions = {},
): Promise<Explanation | null> {
  const { lab } = work;
  const subject = subjectOf(lab, question);
  const replayed = await standingOf(subject, await work.end());
  const real = options.present && (await cameToRest(lab, options.present));
  const isQuestion = 'goal' in subject && subject.goal.question !== null;
  const isSearchable = !isQuestion && !holdsEntirely(replayed) && (!real || (await isFaithful(work, real)));
  const world = isSearchable || !real ? await work.end() : real;
  const standing = isSearchable || !real ? replayed : await standingOf(subject, real);
  if (holdsEntirely(standing)) return null;

  const confirm = confirmationIn(lab, world, subject, 'trials' in question ? question.trials : []);
  const { finding, replays } = isSearchable
    ? await search(work, subject, standing, confirm, options.progress)
    : NOT_SEARCHED;
  const gained = finding?.gains.find((check) => standing.get(check));
  const [check, failure] = gained ? [gained, standing.get(gained) as Failure] : firstFailure(standing);
  const { id } = 'goal' in subject ? subject.goal : subject.trial;
  const explanation: Explanation = {
    subject:
      'goal' in subject
        ? { kind: 'goal', id, title: subject.goal.text }
        : { kind: 'trial', id, title: subject.trial.title },
    seen: seenOf(failure, standing, world),
    look: await lookAt(check, failure, world),
    cause: finding && causeOf(finding, work, await mechanismIn(finding, work, subject, failure)),
    trials: finding && 'trials' in question ? [id, ...(await alsoCured(finding, question.trials.slice(1)))] : [],
    replays,
    ...(isQuestion && { isQuestion }),
  };
  if (!finding || !explanation.cause || options.withoutRepair) return explanation;
  options.onCause?.(explanation);
  const repair = await repairOf(finding, work, subject, options.present ?? world, confirm);
  const isRepaired = repair?.world !== undefined && (await passesIn(repair.world, lab, question));
  return { ...explanation, repair: repair?.commands ?? null, isRepaired };
}

/** Whether all that was asked about holds: the whole goal, or every trial that had failed. */
async function passesIn(world: World, lab: Lab, question: Question): Promise<boolean> {
  for (const part of 'goal' in question ? [question] : question.trials.map((id) => ({ trials: [id] })))
    if (!holdsEntirely(await standingOf(subjectOf(lab, part), world))) return false;
  return true;
}

/** Lines don't hold all of a session, such as two terminals at work at once. If that mattered, a cause could be false. */
async function isFaithful(work: Replay, present: World): Promise<boolean> {
  const { lab } = work;
  const [replayed, real] = [await gradeQuickly(lab, await work.end()), await gradeQuickly(lab, present)];
  const holds = (verdict?: Verdict) => verdict?.verdict === 'met' || verdict?.isChecking === true;
  return lab.goals.every(({ latched }, at) => latched || holds(replayed[at]) === holds(real[at]));
}

async function search(work: Replay, subject: Subject, standing: Standing, confirm: Confirm, progress?: SearchProgress) {
  if (work.played.length > LINES_MAX) return NOT_SEARCHED;
  const [check, failure] = firstFailure(standing);
  const diagnosis = await diagnosisOf(failure, await work.end());
  const read = 'behaviour' in check ? [check.expression, check.probe?.run] : [];
  const clues = [failure.reason.en, ...diagnosis.flatMap(({ text, fix }) => [text.en, fix?.text]), ...read].join(' ');
  const searching = new Search(work, subject, standing, await candidatesOf(work, clues), confirm, progress);
  return { finding: await searching.run(), replays: searching.replays };
}

/** Some tools print their version or their progress before the error. */
function errorOf(played: PlayedLine): string {
  const program = verbOf(played.line.command).split(' ')[0];
  const lines = (played.stderr || played.stdout).split('\n');
  const isError = (line: string) =>
    /^error\b/i.test(line) || (line.startsWith(`${program}: `) && !/warning/i.test(line));
  return lines.find(isError) ?? firstOutputLine(played);
}

/** A line's own error says the most. */
async function mechanismIn({ edits, replay }: Finding, work: Replay, subject: Subject, failure: Failure) {
  const [edit] = edits;
  if (!edit) return undefined;
  const own = work.played.find(({ line }) => line === (edit.before ?? edit.line));
  const error = own && own.status !== 0 && !own.line.keys && shortened(errorOf(own));
  if (error)
    return edit.kind === 'add' ? MESSAGES.attemptFailed(verbOf(own.line.command), error) : MESSAGES.lineFailed(error);
  // An author's hint is about the mistake that they expected, which is no slip of the finger.
  const isMistyped = edit.word !== undefined && isTypo(edit.word.from, edit.word.to);
  const goal = 'goal' in subject && !isMistyped ? subject.goal.id : undefined;
  return mechanismOf(work.lab, goal, failure, edit, [await work.end(), await replay.end()]);
}

async function alsoCured({ replay, completed = replay }: Finding, ids: readonly string[]): Promise<string[]> {
  const cured: string[] = [];
  for (const trial of replay.lab.exam.filter(({ id }) => ids.includes(id)))
    if ((await runTrial(trial, await completed.end())).verdict === 'passed') cured.push(trial.id);
  return cured;
}
