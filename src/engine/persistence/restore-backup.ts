import { entryOf } from '../../kernel/records';
import type { World } from '../../world/world';
import { momentOf, type Run } from '../class/run';
import type { Engine } from '../engine';
import { attemptOf } from '../labs/attempt';
import type { PracticeReason, RestoredWork } from '../protocol';
import { isUntouched } from '../replay/input-log';
import { labIdOf } from '../replay/lab-stage';
import { type Backup, readBackup } from './backup';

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
  await engine.replace(world, wasChallenge && isChallenge ? 'backup' : 'import', { from: momentOf(run) });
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
  return { ...run, start: { ...run.start, lab, ...(source === 'file' && { restored: true }) } };
}
