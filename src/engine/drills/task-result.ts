import type { TaskKey } from '../../drills/tasks/key';

type Task = Pick<TaskKey['tasks'][number], 'kind' | 'skill' | 'isOwnKind'>;
type Fault = Pick<NonNullable<TaskKey['fault']>, 'cause' | 'topic'>;

/** What a graded task or exam shows of the learner's skills. This is a stored format. */
export interface TaskResult {
  readonly lab: string;
  readonly tasks: readonly (Task & { readonly isSolved: boolean })[];
  readonly fault?: Fault & { readonly isSolved: boolean };
}
