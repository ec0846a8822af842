import type { Machine } from '../world/machine';
import type { World } from '../world/world';
import { isInNestedTransaction, stateOf } from './draft';
import { memoize } from './memoize';
import { observerOf } from './observer';
import { type Reads, recordReads } from './reads';
import { shortcuts } from './shortcuts';
import { isTracing } from './trace';

/** The copies of a test take turns, and each may have another answer to one question. */
const ANSWERS_MAX = 4;
const QUESTIONS_MAX = 500;

/**
 * Remembers the answers of a function that only reads a world or a machine, for as long as all that it has read stays the
 * same. `keyOf` tells its questions apart. An answer must contain no object of the world. Callers share it, and must not change it.
 *
 * This pays for what is asked again and again in transactions, where each read goes through a draft. It doesn't pay for
 * what depends on the time, since recording the reads takes longer than the function does alone.
 */
export function remembered<Subject extends World | Machine, Rest extends unknown[], Result>(
  compute: (subject: Subject, ...rest: Rest) => Result,
  keyOf: (subject: NoInfer<Subject>, ...rest: NoInfer<Rest>) => string,
): (subject: Subject, ...rest: Rest) => Result {
  const answersTo = memoize((_key: string): { reads: Reads; result: Result }[] => [], QUESTIONS_MAX);

  return (subject, ...rest) => {
    const state = stateOf(subject);
    // Tracers and observers want to hear each step.
    if (!state || !shortcuts.areTaken || isInNestedTransaction() || isTracing() || observerOf(subject))
      return compute(subject, ...rest);

    const answers = answersTo(keyOf(subject, ...rest));
    const at = answers.findIndex(({ reads }) => reads.holdIn(state, state.fields, state.base));
    if (at === 0) return (answers[0] as (typeof answers)[0]).result;

    const answer =
      (at > 0 && answers.splice(at, 1)[0]) || recordReads(subject, (recorded) => compute(recorded, ...rest));
    if (answers.unshift(answer) > ANSWERS_MAX) answers.pop();
    return answer.result;
  };
}
