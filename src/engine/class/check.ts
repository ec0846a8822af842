import { ANSWER_KEY, SET_FILE } from '../../drills/lab-files';
import { labOfStudent } from '../../drills/student-lab';
import { entryOf } from '../../kernel/records';
import { RELEASE } from '../../kernel/release';
import { toolSetOf, versionsText } from '../../kernel/tool-set';
import type { LabFiles } from '../../lab/format/files';
import { LabError } from '../../lab/format/problem';
import { readLab } from '../../lab/format/read-lab';
import { continuesStart } from '../../lab/format/repeated-start';
import { hasSameStart, labRevision } from '../../lab/format/revision';
import { studentSeed } from '../../lab/format/variables';
import type { Verdict } from '../../lab/grading/goals';
import { rankOf, type Score, scoreOf, type TopicScore, topicScores } from '../../lab/grading/score';
import type { Millis } from '../../world/time';
import type { ExamResult, LabPort } from '../ports';
import { releaseOf } from '../replay/input-log';
import { courseLabFiles, labIdOf, stageWithLab } from '../replay/lab-stage';
import { capped } from '../replay/outcome';
import type { ReplayObserver } from '../replay/player';
import type { Reproduction } from '../replay/reproduce';
import type { Stage } from '../replay/stage';
import { asksTheSame, earlierRevisionOf, forOtherRevision, gradingBasisOf, releasesOf } from './grading-basis';
import { orRefused, RefusalError } from './refusal';
import { reproduceRun } from './reproduce-run';
import { type Result, sealed } from './result';
import { type Run, runIdOf } from './run';
import { type Step, Transcript } from './transcript';

/** Which goals a grade refers to, if the result was not made for the instructor's revision of the lab. */
export type GradedBy =
  /** The goals that the course lab had in that release. */
  | { readonly kind: 'released'; readonly release: string }
  /** The goals of the instructor's earlier revision that the student worked on. */
  | { readonly kind: 'earlier' }
  /** The instructor's goals, which the replay meets as far as the result says. */
  | { readonly kind: 'equivalent' }
  /** The instructor's goals, on request or because they give no less. `lost`: goals that earn less than the result says. */
  | { readonly kind: 'regraded'; readonly lost: readonly string[] };

/** What the replay of a result has shown. */
export interface VerifiedResult {
  readonly verdicts: readonly Verdict[];
  readonly score: Score;
  readonly topics?: readonly TopicScore[];
  /** What each goal has earned, by its id. */
  readonly points: Readonly<Record<string, number>>;
  readonly examPoints: number;
  /** Null if the lab has none, or a required goal is open. */
  readonly exam: ExamResult | null;
  readonly elapsed: Millis;
  readonly steps: readonly Step[];
  /** The same in copies of one run. */
  readonly runId: string | null;
  /** The lab has values for each student, and these are not the ones of the result's name. */
  readonly otherValues: boolean;
  readonly gradedBy?: GradedBy;
}

export interface CheckOptions {
  /** Grades a result that was made for another revision by the goals in `files`. */
  readonly regrade?: boolean;
  /** Other revisions of the lab that the instructor has handed out. */
  readonly earlier?: readonly LabFiles[];
}

/** Replays a result from the start of the instructor's lab and judges the goals. Throws RefusalError. */
export async function checkResult(
  result: Result,
  files: LabFiles,
  stage: Stage,
  { regrade, earlier = [] }: CheckOptions = {},
): Promise<VerifiedResult> {
  const own = earlierRevisionOf(result, files, earlier, await courseLabFiles(stage, result.lab));
  if (!own) return checkRevision(result, files, stage, { regrade });

  const asHandedOut: VerifiedResult = {
    ...(await checkRevision(result, own, stage, {})),
    gradedBy: { kind: 'earlier' },
  };
  // The same input means something else on other machines.
  if (!continuesStart(own, files)) return asHandedOut;

  // Unless the instructor asks for it, a correction never lowers the grade that the student was shown.
  const regraded = await orRefused(() => checkRevision(result, files, stage, { regrade: true }));
  if ('refused' in regraded) return asHandedOut;
  return regrade || rankOf(regraded.score) >= rankOf(asHandedOut.score) ? regraded : asHandedOut;
}

async function checkRevision(
  result: Result,
  files: LabFiles,
  stage: Stage,
  options: Pick<CheckOptions, 'regrade'>,
): Promise<VerifiedResult> {
  if (!(ANSWER_KEY in files)) return checkAcrossUpdate(result, files, stage, options);
  const { releasedDrills } = await import('../../drills/released/revisions');
  const isItsLab = (lab: LabFiles) => labRevision(lab) === result.revision;
  const releasedFor = (seed?: number) => {
    for (const each of releasedDrills(files, seed)) if (isItsLab(each.files)) return each;
    return undefined;
  };
  const isSet = SET_FILE in files;
  // Whoever opened a set without a name has worked on the set's own drill.
  const seed = isSet && !isItsLab(files) && !releasedFor() ? result.run?.start.seed : undefined;
  const own = await labOfStudent(files, seed);
  const released = isItsLab(own) ? undefined : releasedFor(seed);
  // Also before regrading: a run that no longer reproduces would get a wrong grade under any goals.
  const asReleased: VerifiedResult | undefined = released && {
    ...(await checkAgainst(result, released.files, stage, {})),
    gradedBy: { kind: 'released', release: released.release },
  };
  // Today's goals can't regrade a drill that began differently.
  const isRegraded = released && options.regrade && hasSameStart(own, released.files);
  const verified = asReleased && !isRegraded ? asReleased : await checkAgainst(result, own, stage, options);
  return isSet ? { ...verified, otherValues: seed !== studentSeed(result.name) } : verified;
}

/**
 * Only a rehearsed hand-in knows which of two revisions suits the work. A work file, a live class and an LMS name one without a
 * replay or a test, and a world keeps the latched goals of both.
 */
async function checkAcrossUpdate(
  result: Result,
  files: LabFiles,
  stage: Stage,
  options: Pick<CheckOptions, 'regrade'>,
): Promise<VerifiedResult> {
  const restated = forOtherRevision(result, files, await courseLabFiles(stage, result.lab));
  if (!restated) return checkAgainst(result, files, stage, options);

  const named = await orRefused(() => checkAgainst(result, files, stage, options));
  const isVerified = !('refused' in named);
  if (isVerified && (options.regrade || (named.score.passed && named.score.points === named.score.of))) return named;

  const other = await orRefused(() => checkAgainst(restated, files, stage, options));
  if (isVerified) return 'refused' in other || rankOf(named.score) >= rankOf(other.score) ? named : other;
  if ('refused' in other)
    throw new RefusalError(named.refused.reason, named.refused.about, named.refused.isOtherRevision);
  return other;
}

async function checkAgainst(
  result: Result,
  files: LabFiles,
  stage: Stage,
  { regrade = false }: CheckOptions,
): Promise<VerifiedResult> {
  const { id, locked, tools } = readLab(null, files);
  if (result.lab !== id) throw new RefusalError('other-lab', result.lab);
  if (sealed(result).seal !== result.seal) throw new RefusalError('edited');
  const used = toolSetOf(result.run?.start ?? { tools });
  if (used !== (tools ?? used)) throw new RefusalError('tools', versionsText(used));
  const basis = gradingBasisOf(result, files, await courseLabFiles(stage, result.lab));
  const unlocked = locked.filter((lock) => !result.locked?.includes(lock));
  if (unlocked.length > 0 && basis.kind !== 'released' && !regrade)
    throw new RefusalError('locked', unlocked.join(', '));
  if (basis.kind === 'current') return grade(result, await verify(result, files, stage));
  if (basis.kind === 'released') {
    // Also before regrading: a run that no longer reproduces would get a wrong grade under any goals.
    const verified = await verify(result, basis.files, stage);
    const gradedBy: GradedBy | undefined = asksTheSame(files, basis.files)
      ? undefined
      : { kind: 'released', release: basis.release };
    if (!regrade) return grade(result, verified, gradedBy);
  } else if (!regrade) {
    return grade(result, await verify(result, files, stage, { isOtherRevision: true }), { kind: 'equivalent' });
  }
  const replayed = await replayResult(result, files, stage, { latchAll: true });
  return grade(result, replayed, { kind: 'regraded', lost: replayed.missing });
}

interface ReplayedResult extends Reproduction<Transcript> {
  readonly run: Run;
  readonly lab: LabPort;
}

interface VerifyOptions {
  /** The result was made for other goals than those in `files`. */
  readonly isOtherRevision?: boolean;
  readonly watchdog?: ReplayObserver;
}

/** Checks that a result's input earns what the result says, in the lab that `files` define. Throws RefusalError. */
export async function verify(
  result: Result,
  files: LabFiles,
  stage: Stage,
  { isOtherRevision, watchdog }: VerifyOptions = {},
): Promise<ReplayedResult> {
  const otherRelease = releasesOf(result).find((release) => release !== RELEASE);
  const unverified = otherRelease === undefined ? null : new RefusalError('unverified', otherRelease, isOtherRevision);
  const replayed = await replayResult(result, files, stage, { watchdog, release: releaseOf(result) }).catch(
    (error: unknown) => {
      // The start of an older revision may use a command that fails now.
      throw error instanceof LabError && unverified ? unverified : error;
    },
  );
  const { verdicts, missing } = replayed;
  const claimed = Object.keys(result.verdicts).filter((goal) => entryOf(result.verdicts, goal) === 'met');
  const absent = claimed.filter((goal) => !verdicts.some((judged) => judged.goal === goal));
  // A goal that the instructor has removed earns nothing, and says nothing against the others.
  const areRemoved = isOtherRevision && absent.length < claimed.length;
  const unearned = [...missing, ...(areRemoved ? [] : absent)];
  if (unearned.length === 0) return { ...replayed, verdicts: capped(result, verdicts) };
  throw unverified ?? new RefusalError(isOtherRevision ? 'altered-lab' : 'verdicts', unearned.join(', '));
}

async function replayResult(
  result: Result,
  files: LabFiles,
  general: Stage,
  {
    release,
    ...options
  }: { readonly latchAll?: boolean; readonly watchdog?: ReplayObserver; readonly release?: string },
): Promise<ReplayedResult> {
  const { run } = result;
  if (!run?.start.lab || labIdOf(run.start.lab) !== result.lab) throw new RefusalError('start');
  if (run.start.shared) throw new RefusalError('shared');
  const stage = await stageWithLab(general, run.start.lab, files, release);
  const made = await reproduceRun(run, result.worldPrint, {
    ...options,
    stage,
    recorded: result,
    settle: true,
    observe: (start) => new Transcript(start),
  });
  return { ...made, run, lab: stage.onlyLab };
}

async function grade(result: Result, replayed: ReplayedResult, gradedBy?: GradedBy): Promise<VerifiedResult> {
  const { run, lab, world, verdicts, observer } = replayed;
  const exam = scoreOf(lab.goals, verdicts).passed ? await lab.exam(world, async () => {}) : null;
  return {
    verdicts,
    score: scoreOf(lab.goals, verdicts, lab.trials, exam, lab.passMark),
    topics: topicScores(lab, verdicts),
    points: Object.fromEntries(lab.goals.map((goal) => [goal.id, scoreOf([goal], verdicts).points])),
    examPoints: scoreOf([], [], lab.trials, exam).points,
    exam: exam?.passed && exam.faults.length === 0 ? null : exam,
    elapsed: world.now - observer.startedAt,
    steps: observer.steps,
    runId: runIdOf(run),
    otherValues: world.lab?.seed !== undefined && run.start.seed !== studentSeed(result.name),
    gradedBy,
  };
}
