import type { Part } from '../../lab/steps/outline';
import type { Summary } from './model';

interface BuiltIn {
  readonly labs: readonly Summary[];
  readonly steppedLabs: readonly Summary[];
  readonly parts: readonly Part[];
}

/** The built-in labs that a course can list. One with steps is listed once, and brings its exercises. */
export function assignableIn({ labs, steppedLabs, parts }: BuiltIn): Summary[] {
  const exercisesOf = (lab: string) =>
    parts.filter(({ of, kind }) => of === lab && kind === 'exercise').map(({ id, title }) => ({ id, title }));

  return [...labs, ...steppedLabs.map((lab) => ({ ...lab, exercises: exercisesOf(lab.id) }))];
}

/** Those that can have results. */
export const gradedLabsOf = (labs: readonly Summary[]): Summary[] => labs.flatMap((lab) => lab.exercises ?? lab);
