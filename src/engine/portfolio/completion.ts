import { entryOf } from '../../kernel/records';
import { awaitsGrading } from '../../lab/grading/display';
import { scoreOf } from '../../lab/grading/score';
import type { Engine } from '../engine';
import { labIdOf } from '../replay/lab-stage';
import type { Stage } from '../replay/stage';
import type { LabWork } from './lab-work';

/** The instructor's replay runs a lab's test, whether or not the student did. What it completes is complete for them too. */

/** `ids` are those that results have, without a fingerprint. */
export function markCompleted(engine: Engine, ids: readonly string[]): void {
  const { progress } = engine.persistence;
  for (const [key, mark] of Object.entries(progress.marks))
    if (ids.includes(labIdOf(key))) progress.mark(key, { ...mark, done: true });
  engine.wake();
}

/** Runs the test of a lab that lacks nothing else. */
export async function completeByTest(engine: Engine, stage: Stage, key: string, work: LabWork): Promise<void> {
  const { progress } = engine.persistence;
  const mark = entryOf(progress.marks, key);
  if (!mark || mark.done || progress.hasExamAt(key, Date.now())) return;

  const world = work.running ?? work.world;
  const lab = await stage.lab(world);
  const display = lab?.display?.(world);
  if (!lab?.trials?.length || !display || awaitsGrading(display)) return;
  const verdicts = await lab.grade(world);
  if (!scoreOf(lab.goals, verdicts).passed) return;

  const exam = await lab.exam(world, async () => engine.options.wallClock.yieldToEventLoop());
  if (scoreOf(lab.goals, verdicts, lab.trials, exam, lab.passMark).passed)
    progress.mark(key, { ...(entryOf(progress.marks, key) ?? mark), done: true, examPassed: exam.passed });
  engine.wake();
}
