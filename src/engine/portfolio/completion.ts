import { entryOf } from '../../kernel/records';
import { awaitsGrading } from '../../lab/grading/display';
import { scoreOf } from '../../lab/grading/score';
import type { Engine } from '../engine';
import { isCopy } from '../replay/input-log';
import { labIdOf } from '../replay/lab-stage';
import { stageOf } from '../replay/stage-of';
import type { LabWork } from './lab-work';

/** The instructor's replay runs a lab's test, whether or not the student did. What it completes is complete for them too. */

/** `ids` are those that results have, without a fingerprint. */
export function markCompleted(engine: Engine, ids: readonly string[]): void {
  const { progress } = engine.persistence;
  for (const [key, mark] of Object.entries(progress.marks))
    if (ids.includes(labIdOf(key))) progress.mark(key, { ...mark, done: true });
  engine.wake();
}

/** Gives a lab's mark the score that the instructor's replay will find. It runs the test of a lab that lacks nothing else. */
export async function markWithTest(engine: Engine, key: string, work: LabWork): Promise<void> {
  const { progress } = engine.persistence;
  const mark = entryOf(progress.marks, key);
  if (!mark || mark.best?.passed || progress.hasExamAt(key, Date.now())) return;

  const world = work.running ?? work.world;
  const lab = await stageOf(engine, engine.options.factory).lab(world);
  const display = lab?.display?.(world);
  if (!lab || !display || awaitsGrading(display)) return;

  const verdicts = await lab.grade(world);
  const isDue = Boolean(lab.trials?.length) && !work.exam?.passed && scoreOf(lab.goals, verdicts).passed;
  const exam = isDue ? await lab.exam(world, async () => engine.options.wallClock.yieldToEventLoop()) : work.exam;
  const score = scoreOf(lab.goals, verdicts, lab.trials, exam, lab.passMark);
  progress.mark(key, {
    ...(entryOf(progress.marks, key) ?? mark),
    done: score.passed,
    examPassed: exam?.passed ?? false,
    ...(work.moment && !isCopy(work.moment.branch) && { best: score }),
  });
  engine.wake();
}
