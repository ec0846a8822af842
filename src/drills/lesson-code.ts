import type { BaseId } from './bases';
import { chooseDrill } from './choose';
import { codeOf } from './code';
import { DrillError } from './drill';
import { builtInCauses } from './library';
import { codeOfTask } from './tasks/code';
import { builtInKinds } from './tasks/library';
import { drawTask } from './tasks/task';

export interface LessonWish {
  readonly form: 'task' | 'drill';
  /** A kind of task, or a cause. */
  readonly id: string;
  readonly requirement?: string;
  readonly seed: number;
}

/** The clusters without shared storage, which the course teaches late. */
const PLAIN_BASES: readonly BaseId[] = ['web', 'pair'];

function drillCode({ id, seed }: LessonWish): string {
  const library = builtInCauses();
  const cause = library.find((each) => each.id === id);
  const plain = (cause?.incident?.bases ?? cause?.bases ?? []).filter((base) => PLAIN_BASES.includes(base));

  return codeOf(chooseDrill(library, { cause: id, base: plain[seed % plain.length], difficulty: 'beginner', seed }));
}

function taskCode({ id, requirement, seed }: LessonWish): string {
  const kind = builtInKinds().find((each) => each.id === id);
  const isWanted = (each: { readonly id: string }) => requirement === undefined || each.id === requirement;
  if (!kind?.requirements.some(isWanted)) throw new DrillError(`no task of the kind ${id} fits`);

  // A code has only the kind and the seed, which draws the requirement.
  let fitting = seed;
  while (!isWanted(drawTask(kind, fitting).requirement)) fitting++;

  return codeOfTask(id, fitting);
}

/** The code of a task or drill that asks for as little as possible beyond its lesson. Throws DrillError. */
export const lessonCode = (wish: LessonWish): string => (wish.form === 'task' ? taskCode(wish) : drillCode(wish));
