import { useMemo } from 'react';
import { create } from 'zustand';
import type { Grades, ToldGrade } from '../../../classroom/live/protocol';
import type { Marks } from '../../../engine/persistence/marks';
import { entryOf } from '../../../kernel/records';
import { bestGrade } from '../../../lab/grading/grade';
import type { Score } from '../../../lab/grading/score';
import { useSession } from '../../shared/state/session';

/** The student's row of a live class's gradebook. */
export const useGrades = create<{ grades?: Grades }>()(() => ({}));

/** Each student's copy of a drill or an imported lab may have its own fingerprint. */
export const resultIdOf = (lab: string): string => lab.replace(/@.*/, '');

export const useGrade = (lab: string): ToldGrade | undefined =>
  useGrades(({ grades }) => entryOf(grades, resultIdOf(lab)));

/** The instructor has set the grade, and no result replaces it. */
export const isFixed = ({ change }: ToldGrade): boolean =>
  change !== undefined && !change.isUndone && !change.isMinimum;

export const isUnfinishedByRegrade = (grade?: ToldGrade): boolean => grade?.regrade !== undefined && !grade.passed;

/** The best score that this browser has seen in any version of a lab. Unknown if it has only been told of the completion. */
export function bestSoFar(marks: Marks, id: string): Score | undefined {
  const own = Object.entries(marks).flatMap(([key, mark]) =>
    resultIdOf(key) === id && !mark.isOfOtherLearner ? mark : [],
  );
  const best = bestGrade(own.map((mark) => mark.best));
  return best?.passed || !own.some(({ done }) => done) ? best : undefined;
}

/** The marks of labs. After a regrade or a change, only the gradebook knows whether a lab is complete. */
export function useMarks(): Marks {
  const marks = useSession(({ view }) => view.marks);
  const { grades } = useGrades();
  return useMemo(() => {
    const entries = Object.entries(marks).map(([key, mark]) => {
      const grade = entryOf(grades, resultIdOf(key));
      return [key, grade?.regrade || grade?.change ? { ...mark, done: grade.passed } : mark];
    });
    return Object.fromEntries(entries);
  }, [marks, grades]);
}

/** Whether another version of a lab has taken over this one's work. Lists leave it out. */
export const isReplaced = (marks: Marks, key: string): boolean => entryOf(marks, key)?.movedWork !== undefined;
