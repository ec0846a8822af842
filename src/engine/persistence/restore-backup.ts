import { entryOf } from '../../kernel/records';
import type { World } from '../../world/world';
import { momentOf, type Run } from '../class/run';
import type { Engine } from '../engine';
import { workStamp } from '../exam/tested-work';
import { attemptOf } from '../labs/attempt';
import type { PracticeReason, RestoredWork } from '../protocol';
import { isUntouched, type Moment, type Start } from '../replay/input-log';
import { labIdOf } from '../replay/lab-stage';
import { withUnpackedStart } from '../steps/packed-start';
import { CHECKPOINTS_MAX, type Checkpoint } from '../timeline/checkpoints';
import { type Backup, readBackup } from './backup';
import { unpackSteps } from './packed-steps';
import { mergeMark } from './portable';

/** A file may be anybody's, so the instructor is told of it. A live class's record is the student's own. */
export type WorkSource = 'file' | 'record';

/** Installs the world of a lab from the file `text`, and continues the file's run if the work can count here. */
export async function restoreBackup(
  engine: Engine,
  { lab, world, text }: { lab: string; world: World; text: string },
  source: WorkSource,
): Promise<RestoredWork> {
  const { persistence } = engine;
  await persistence.restore(engine.lab);
  // Earlier work in this lab is opened first, so that its learner and the tries that it has spent apply.
  if (engine.lab !== lab && (await persistence.progress.find(lab))) await engine.openLab(lab);
  await engine.labLoaded();
  const replacedWork = engine.lab === lab && !isUntouched(engine.timeline.log.branch);
  const attempt = entryOf(persistence.progress.marks, lab)?.attempt;
  const wasChallenge = attempt === 'challenge';
  const backup = readBackup(text);
  if (typeof backup === 'string') {
    await engine.replace(world, 'import');
    return { lab, replacedWork, endedChallenge: wasChallenge, practice: backup };
  }
  const restored = { lab, replacedWork, page: backup.page };
  const run = await runToContinue(engine, lab, world, backup, source);
  if (typeof run === 'string') {
    await engine.replace(world, 'import');
    return { ...restored, endedChallenge: wasChallenge, practice: run };
  }
  const isChallenge = backup.attempt === 'challenge';
  // Undoing an import ends a challenge, since the earlier work may be guided. Between two challenges it can't be.
  const from = momentOf(run);
  await engine.replace(world, wasChallenge && isChallenge ? 'backup' : 'import', { from });
  await engine.act(() => {
    if (!replacedWork) restoreSteps(engine, stepsIn(text, backup, from, source));
    restoreTest(engine, backup);
  });
  if (backup.mark) mergeMark(persistence.progress, lab, backup.mark, true);
  // Undo brings the replaced work back, which must not then belong to the file's learner.
  if (!replacedWork) persistence.learner ??= backup.learner;
  if (backup.attempt && attempt !== 'guided') persistence.progress.setAttempt(lab, backup.attempt);
  const endedChallenge = (wasChallenge || isChallenge) && attemptOf(engine) !== 'challenge';
  return { ...restored, endedChallenge, practice: null };
}

async function runToContinue(
  engine: Engine,
  lab: string,
  world: World,
  { run, learner }: Backup,
  source: WorkSource,
): Promise<Run | PracticeReason> {
  if (!run?.start.lab || run.start.shared || labIdOf(run.start.lab) !== labIdOf(lab)) return 'copy';
  const { persistence, labSession } = engine;
  const owner = engine.lab === lab ? persistence.learner : undefined;
  if (owner !== undefined && learner !== undefined && owner !== learner) return 'other-learner';
  if (world.lab?.deadline !== undefined && (await labSession.load(lab)).display?.(world).gradeAfterRestart) {
    // Going back to a file would return time, and take back a finish whose grades the student has seen.
    if (!world.lab.handedIn) return 'unfinished-exam';
    if (persistence.progress.hasExamAt(lab, 0)) return 'other-exam';
  }
  return { ...run, start: adopted({ ...run.start, lab }, source) };
}

const adopted = (start: Start, source: WorkSource): Start => ({
  ...start,
  ...(source === 'file' && { restored: true }),
});

type Steps = Readonly<Record<'undo' | 'redo', readonly Checkpoint[]>>;

const NO_STEPS: Steps = { undo: [], redo: [] };

/** They take the place of the undo step that leads back to machines without any work. */
function restoreSteps({ persistence: { checkpoints }, timeline, world }: Engine, { undo, redo }: Steps): void {
  if (undo.length + redo.length === 0) return;

  checkpoints.replace([...checkpoints.all.slice(0, -1), ...undo].slice(-CHECKPOINTS_MAX), redo);
  timeline.restoreCheckpoints(undo, world);
}

/** Steps that can't be read are left out, since the work doesn't depend on them. */
export function stepsIn(
  text: string,
  { undo = [], redo = [] }: Backup,
  moment: Moment | null,
  source: WorkSource,
): Steps {
  if (undo.length + redo.length === 0) return NO_STEPS;

  // They differ from the world as it was written, before any migration.
  const { backup: _backup, release: _release, ...world } = withUnpackedStart(JSON.parse(text));
  const unpacked = (steps: typeof undo) => unpackSteps(steps, { world, moment }, (start) => adopted(start, source));
  try {
    return { undo: unpacked(undo), redo: unpacked(redo) };
  } catch (error) {
    if (error instanceof TypeError || error instanceof RangeError) return NO_STEPS;
    throw error;
  }
}

/** A test names the undo step that it followed, and the newest step may now be the import. */
function restoreTest({ persistence }: Engine, { exam }: Backup): void {
  if (exam)
    persistence.setExam(exam.isOutdated ? exam.result : { ...exam.result, work: workStamp(persistence.checkpoints) });
}
