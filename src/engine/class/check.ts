import { SET_FILE, TASK_KEY } from '../../drills/lab-files';
import { toolSetOf, versionsText } from '../../kernel/tool-set';
import type { LabFiles } from '../../lab/format/files';
import { LabError } from '../../lab/format/problem';
import { readLab } from '../../lab/format/read-lab';
import { hasSameGrading, hasSameStart } from '../../lab/format/revision';
import { studentSeed } from '../../lab/format/variables';
import { countedTrials } from '../../lab/grading/counted-trials';
import type { ExamProgress } from '../../lab/grading/exam';
import type { Verdict } from '../../lab/grading/goals';
import { bestAttempt, isFullMarks } from '../../lab/grading/grade';
import { type Score, scoreOf, type TopicScore, topicScores } from '../../lab/grading/score';
import type { Millis } from '../../world/time';
import type { PendingWork } from '../exam/pending-work';
import type { ExamResult, Goal } from '../ports';
import type { Stage } from '../replay/stage';
import { hasOutdatedLatch } from '../revisions/legacy';
import { onFairStart, onStart } from '../revisions/own-start';
import { type LabHistory, type Lineage, lineageOf, type Revision } from '../revisions/registry';
import { RefusalError } from './refusal';
import { type Result, sealed } from './result';
import { runIdOf } from './run';
import { scaledResult } from './scaled-result';
import type { Step } from './transcript';
import { type ReplayedResult, replayResult, verify } from './verify';

/** Which goals a grade refers to, where that needs saying. `earned` is the score before it was scaled to the current points. */
export type GradedBy =
  /** The goals that the built-in lab had in that release. */
  | { readonly kind: 'released'; readonly release: string; readonly earned: Score }
  /** The goals of an earlier revision of the instructor's. */
  | { readonly kind: 'earlier'; readonly earned: Score }
  /** The instructor's goals. The work was done in a revision that the grader doesn't have. */
  | { readonly kind: 'equivalent' }
  /** The instructor has withdrawn earlier goals. `lost`: goals that earn less than the result says. */
  | { readonly kind: 'regraded'; readonly lost: readonly string[] };

/** What the replay of a result has shown. */
export interface VerifiedResult {
  readonly verdicts: readonly Verdict[];
  /** Out of the current revision's points. The test and the topics are those of the revision that gave it, scaled alike. */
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
  /** What was still under way in the terminals, and so is not part of the grade. */
  readonly ungraded?: readonly PendingWork[];
  /** It lacks points for a goal or a trial that could not be judged. */
  readonly isInDoubt?: true;
  /** Only in grade records up to 1.4.0: it is a sitting that was typed in another release. */
  readonly spansUpgrade?: true;
  /** Only in grade records of 1.4.0: it fails a test that the release which made it may have passed. */
  readonly failsTestAfterUpgrade?: true;
  /** In a class's exam, the goals of this student's paper. */
  readonly ownGoals?: readonly Pick<Goal, 'id' | 'level' | 'text'>[];
}

export interface CheckOptions {
  /** Only the current revision gives points. */
  readonly regrade?: boolean;
  readonly history?: LabHistory;
}

interface Replay {
  readonly revision: Revision;
  /** The revision's goals on the start that was used. */
  readonly files: LabFiles;
  readonly replayed: ReplayedResult;
}

interface ScoredReplay extends Replay {
  readonly verified: VerifiedResult;
}

/**
 * Grades one attempt. A replay first confirms what the result claims. Then each revision that concerns the attempt scores it, and
 * the best share counts. Throws RefusalError.
 */
export async function checkResult(
  result: Result,
  files: LabFiles,
  stage: Stage,
  { regrade = false, history }: CheckOptions = {},
): Promise<VerifiedResult> {
  if (result.lab !== readLab(null, files).id) throw new RefusalError('other-lab', result.lab);
  if (sealed(result).seal !== result.seal) throw new RefusalError('edited');

  const lineage = await lineageOf(result, files, stage, history);
  const { current, first, named, corrections, sinceRegrade = [] } = lineage;
  const wasRegraded = regrade || history?.withdrawn !== undefined;
  requireRules(result, named ?? current, regrade);
  // Also before regrading: a run that no longer reproduces would get a wrong grade under any goals.
  const confirmed = named || !wasRegraded ? await confirm(result, lineage, stage) : undefined;

  // A replay searches at length for a latched goal that an update has changed, which full marks before the update spare.
  const released = confirmed?.revision.release ? confirmed.revision : undefined;
  const quickest =
    released && result.run && hasOutdatedLatch(result.run, released.files, current.files) ? [released] : [];
  const revisions = distinct([...quickest, ...corrections, named, first, ...sinceRegrade]);
  const counted = revisions.filter(
    ({ hash, name = '' }) =>
      [current, ...sinceRegrade].some((each) => each.hash === hash) || !(regrade || history?.withdrawn?.includes(name)),
  );
  const scored: ScoredReplay[] = [];
  const score = async (replay: Replay) => {
    const same = scored.find(({ replayed }) => replayed === replay.replayed);
    scored.push({ ...replay, verified: same?.verified ?? (await grade(result, replay.replayed)) });
  };
  for (const revision of counted) {
    if (scored.some(({ verified }) => isFullMarks(verified.score))) break;
    const replay = await replayFor(revision, result, lineage, stage, confirmed);
    if (replay) await score(replay);
  }
  if (scored.length === 0 && confirmed) await score(confirmed);

  const best = bestAttempt(scored, ({ verified }) => verified.score);
  if (!best) throw new RefusalError('log');
  const { revision, replayed, verified } = best.attempt;
  // Tables have a column for each current goal, and an earlier goal of the same id may have asked for something else.
  const shown = scored.find((each) => each.revision.hash === current.hash) ?? best.attempt;
  const { verdicts, points } = shown.verified;
  const isPaper = SET_FILE in files && TASK_KEY in files;
  const isRegraded = counted.includes(revision) && (!confirmed || counted.length < revisions.length);
  return {
    ...scaledResult({ ...verified, score: best.grade }, pointsOf(current.files)),
    verdicts,
    points,
    gradedBy: isRegraded ? { kind: 'regraded', lost: replayed.missing } : gradedBy(revision, verified.score, lineage),
    ...(SET_FILE in files && { otherValues: lineage.drawnBy !== studentSeed(result.name) }),
    ...(isPaper && { ownGoals: shown.replayed.lab.goals.map(({ id, level, text }) => ({ id, level, text })) }),
  };
}

const distinct = (revisions: readonly (Revision | undefined)[]): Revision[] =>
  revisions
    .filter((each) => each !== undefined)
    .filter(({ hash }, at, all) => at === all.findIndex((other) => other.hash === hash));

export function pointsOf(files: LabFiles): number {
  const lab = readLab(null, files);
  return scoreOf(lab.goals, [], countedTrials(lab)).of;
}

function gradedBy(
  { hash, files, release }: Revision,
  earned: Score,
  { current, first, named }: Lineage,
): GradedBy | undefined {
  if (hash === current.hash || hasSameGrading(files, current.files))
    return first && named ? undefined : { kind: 'equivalent' };
  return release ? { kind: 'released', release, earned } : { kind: 'earlier', earned };
}

/** Refuses work that was done with other tools or aids than its lab allows. A regrade goes by the log alone for aids. */
function requireRules(result: Result, { files, release }: Revision, isRegraded: boolean): void {
  const { locked, tools } = readLab(null, files);
  const used = toolSetOf(result.run?.start ?? { tools });
  if (used !== (tools ?? used)) throw new RefusalError('tools', versionsText(used));

  const unlocked = locked.filter((lock) => !result.locked?.includes(lock));
  if (unlocked.length > 0 && !release && !isRegraded) throw new RefusalError('locked', unlocked.join(', '));
}

/** Finds a revision in which the input earns what the result claims. A world keeps the latched goals of its first one. */
async function confirm(result: Result, { named, first, corrections, start }: Lineage, stage: Stage): Promise<Replay> {
  const refusals: RefusalError[] = [];
  for (const revision of distinct(named ? [named, first] : corrections)) {
    const files = onStart(revision.files, start);
    try {
      const options = { isOtherRevision: revision !== named, handedOutIn: revision.release };
      return { revision, files, replayed: await verify(result, files, stage, options) };
    } catch (error) {
      if (!(error instanceof RefusalError)) throw error;
      refusals.push(error);
    }
  }
  throw refusals[0];
}

/** Undefined if a confirmed attempt can't be played in this revision. */
async function replayFor(revision: Revision, result: Result, { start }: Lineage, stage: Stage, confirmed?: Replay) {
  try {
    const files = result.run ? await onFairStart(stage, result.run.start, revision.files, start) : revision.files;
    if (confirmed && hasSameGrading(files, confirmed.files) && hasSameStart(files, confirmed.files))
      return { ...confirmed, revision };
    return { revision, files, replayed: await replayResult(result, files, stage, { latchAll: true }) };
  } catch (error) {
    if (confirmed && (error instanceof RefusalError || error instanceof LabError)) return undefined;
    throw error;
  }
}

async function grade(result: Result, replayed: ReplayedResult): Promise<VerifiedResult> {
  const { run, lab, world, verdicts, observer } = replayed;
  let hasDoubt = verdicts.some(({ isInDoubt }) => isInDoubt);
  const noteDoubt: ExamProgress = (_done, _of, attempt) => {
    if (attempt?.isUnjudged && attempt.result.verdict === 'failed') hasDoubt = true;
  };
  const exam = scoreOf(lab.goals, verdicts).passed ? await lab.exam(world, noteDoubt) : null;

  return {
    verdicts,
    score: scoreOf(lab.goals, verdicts, lab.trials, exam, lab.passMark),
    topics: topicScores(lab, verdicts),
    points: Object.fromEntries(lab.goals.map((goal) => [goal.id, scoreOf([goal], verdicts).points])),
    examPoints: scoreOf([], [], lab.trials, exam).points,
    exam: exam?.passed && exam.faults.length === 0 ? null : exam,
    elapsed: world.now - observer.startedAt,
    steps: observer.steps,
    ...(observer.pendingWork.length > 0 && { ungraded: observer.pendingWork }),
    ...(hasDoubt && { isInDoubt: true }),
    runId: runIdOf(run),
    otherValues: world.lab?.seed !== undefined && run.start.seed !== studentSeed(result.name),
  };
}
