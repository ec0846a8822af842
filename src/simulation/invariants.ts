import type { Reaction } from '../kernel/kernel';
import { plain } from '../kernel/plain';
import type { Invariant } from '../world/lab';
import type { World } from '../world/world';

/**
 * Watches the conditions that a lab wants to hold at every instant. The kernel does this and notes the result in the world,
 * so a reload, an undo, a fork and a replay all agree on it.
 */

type Evaluator = (condition: string, world: World) => boolean;

let evaluator: Evaluator | null = null;
let loadEvaluator: (() => Promise<unknown>) | null = null;

/** Conditions are written in the lab layer's language. */
export function registerEvaluator(evaluate: Evaluator): void {
  evaluator = evaluate;
}

/** For a host that may run a world before it has loaded the module that calls `registerEvaluator`. */
export function registerEvaluatorLoader(load: () => Promise<unknown>): void {
  loadEvaluator = load;
}

/** Loads the evaluator if this world needs it; null if nothing is missing. */
export const missingEvaluator = ({ lab }: World): Promise<void> | null =>
  !evaluator && lab?.invariants && loadEvaluator ? loadEvaluator().then(() => {}) : null;

/** Only the last state of an instant counts: nobody can observe those that a command passes through in no time. */
function isOutdated({ condition, brokenAt }: Invariant, world: World): boolean {
  if (!evaluator || (brokenAt !== undefined && brokenAt < world.now)) return false;
  return evaluator(condition, world) === (brokenAt !== undefined);
}

export const invariantsReaction: Reaction = {
  concerns: (_before, after) => after.lab?.invariants?.some((each) => isOutdated(each, after)) === true,
  react(draft) {
    const world = plain(draft);
    for (const invariant of draft.lab?.invariants ?? []) {
      if (!isOutdated(invariant, world)) continue;
      if (invariant.brokenAt === undefined) invariant.brokenAt = world.now;
      else delete invariant.brokenAt;
    }
  },
};
