import { readTaskKey, type TaskKey } from '../../drills/tasks/key';
import type { Engine } from '../engine';

export function taskAnswersOf(engine: Engine) {
  const taskKey = async () =>
    engine.lab === null || engine.policy.isSealed
      ? null
      : readTaskKey((await engine.labSession.catalogue.files?.(engine.lab)) ?? {});

  return {
    /** The built-in kinds of task, and the skills that an exam can ask for. */
    async taskKinds() {
      const library = (await import('../../drills/tasks/library')).builtInKinds();
      return {
        kinds: library.map(({ id, skill, title, minutes }) => ({ id, skill, title, minutes })),
        examSkills: (await import('../../drills/tasks/draw-exam')).examSkillsOf(library),
      };
    },
    /** Undoes a task's grading, with whatever was typed after it. Answers with the last step undone. */
    async reopenTask() {
      let undone: string | null = null;
      while (engine.world.lab?.handedIn) {
        undone = await engine.undo();
        if (undone === null) break;
      }
      return undone;
    },
    /** The hints and answers of the open task. Those of an exam are withheld until it is over. */
    async taskKey(): Promise<TaskKey | null> {
      const key = await taskKey();
      return key?.fault && !engine.world.lab?.handedIn ? null : key;
    },
  };
}
