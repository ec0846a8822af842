import type { TaskKey } from '../../../drills/tasks/key';
import type { LabView } from '../../../engine/view';
import { beginAttempt, updateAttempt } from '../drills/attempts';
import { addTaskAttempts } from './attempts';

/** Adds a graded task or exam to the learner's record. Work that broke a guard shows no skill. */
export function recordResults({ id: lab, goals, verdicts }: LabView, { tasks, fault }: TaskKey): void {
  const isMet = (id: string) => verdicts.some(({ goal, verdict }) => goal === id && verdict === 'met');
  const isSolved = (goal: string) => isMet(goal) && goals.every(({ id, guard }) => !guard || isMet(id));

  addTaskAttempts(
    tasks.map(({ goal, kind, skill, isOwnKind }) => ({
      lab,
      kind,
      skill,
      isOwnKind,
      isHinted: false,
      outcome: isSolved(goal) ? 'solved' : 'failed',
    })),
  );
  if (!fault) return;

  beginAttempt({ lab, difficulty: 'intermediate', causes: [{ id: fault.cause, topic: fault.topic }], isOfExam: true });
  updateAttempt(lab, { outcome: isSolved(fault.goal) ? 'solved' : 'gave-up' });
}
