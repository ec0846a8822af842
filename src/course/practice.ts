import source from '../../content/course/practice.yaml?data';
import { entryOf } from '../kernel/records';
import { ENTRIES } from './contents';
import { type Entry, practiceSchema } from './schema';

/** A kind of task or a cause of a drill, with the chapter that teaches it. */
export interface Practice {
  readonly form: 'task' | 'drill';
  readonly id: string;
  /** The only requirement of the task that the lesson covers. */
  readonly requirement?: string;
  readonly lesson: Entry;
  /** It follows its lesson for every learner. */
  readonly isOnPath: boolean;
}

const byChapter = practiceSchema.parse(source);

function practiceOf(lesson: Entry, form: Practice['form']): Practice[] {
  const listed = entryOf(byChapter, lesson.id);
  if (!listed) return [];

  return listed[`${form}s`].map((name, at) => {
    const [id = name, requirement] = name.split('/');
    return { form, id, requirement, lesson, isOnPath: at === 0 && listed.next === form };
  });
}

/** In the order of their lessons. */
export const PRACTICE: readonly Practice[] = ENTRIES.flatMap((lesson) => [
  ...practiceOf(lesson, 'task'),
  ...practiceOf(lesson, 'drill'),
]);
