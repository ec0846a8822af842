import type { TaskResult } from '../../../engine/drills/task-result';
import { RELEASE } from '../../../kernel/release';
import { engine } from '../../shared/state/engine';
import { beginAttempt, updateAttempt } from '../drills/attempts';
import { addTaskAttempts } from './attempts';

/** Adds a graded task or exam to the learner's record. Adding it twice changes nothing. */
export function recordResult({ lab, tasks, fault }: TaskResult): void {
  addTaskAttempts(
    tasks.map(({ isSolved, ...task }) => ({ lab, ...task, isHinted: false, outcome: isSolved ? 'solved' : 'failed' })),
  );

  if (fault) {
    beginAttempt({
      lab,
      difficulty: 'intermediate',
      causes: [{ id: fault.cause, topic: fault.topic }],
      isOfExam: true,
      release: RELEASE,
    });
    updateAttempt(lab, { outcome: fault.isSolved ? 'solved' : 'gave-up' });
  }
  engine().tell({ kind: 'task.recorded' });
}
