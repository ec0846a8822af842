import { worldFacts } from '../../analysis/facts/world-facts';
import { weakMemoize } from '../../kernel/memoize';
import { registerEvaluator } from '../../simulation/invariants';
import type { Translated } from '../../text/translated';
import type { Invariant } from '../../world/lab';
import type { World } from '../../world/world';
import { compilePredicate, holds, type Predicate, PredicateError } from '../expressions/predicate';
import type { Lab } from '../format/model';

/** The checks `always`, which the kernel watches. */

const predicates = new Map<string, Predicate>();

/** The conditions come from the world, and an imported world can hold any text. */
function predicateOf(condition: string): Predicate {
  try {
    return compilePredicate(condition);
  } catch (error) {
    if (!(error instanceof PredicateError)) throw error;
    return () => false;
  }
}

registerEvaluator((condition, world) => {
  const predicate = predicates.get(condition) ?? predicateOf(condition);
  predicates.set(condition, predicate);
  return holds(predicate, worldFacts(world), world);
});

/** What a lab's start world has to watch. */
export function invariantsOf({ goals }: Lab): Invariant[] {
  const conditions = goals.flatMap(({ checks }) => checks.flatMap(({ invariant }) => invariant ?? []));
  return [...new Set(conditions)].map((condition) => ({ condition }));
}

/** When a condition was first false, in words; null if it has always held. */
export function breachOf(condition: string, { lab, epoch }: World): Translated | null {
  const at = lab?.invariants?.find((each) => each.condition === condition)?.brokenAt;
  if (at === undefined) return null;
  // In UTC, like the page's clock and the timeline.
  const time = new Date(epoch + at).toISOString().slice(11, 19);
  return {
    ko: `${time}에 일어난 일입니다. 그 전으로 되돌리거나 처음부터 다시 시작하십시오.`,
    en: `This happened at ${time}. Undo to before that, or start over.`,
  };
}

/** For copies in which the grader causes faults, which are not the student's doing. Cached, so that their trials are. */
export const unwatched = weakMemoize(
  (world: World): World =>
    world.lab?.invariants?.some(({ brokenAt }) => brokenAt === undefined)
      ? {
          ...world,
          lab: { ...world.lab, invariants: world.lab.invariants.filter(({ brokenAt }) => brokenAt !== undefined) },
        }
      : world,
);
