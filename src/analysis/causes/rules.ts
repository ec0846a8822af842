/** The rules by which attribution chooses its suspects, and reads the results of their cures. */
import type { Cause } from '../diagnosis/cause';
import { commandsOf } from './cure';
import { isAftermath, isVague } from './traits';

/** A cure helps if its targets are gone and nothing new has come. Trading one problem for another is no cure. */
export const isImprovement = (
  before: readonly string[],
  after: readonly string[],
  targets: readonly string[],
): boolean => after.every((key) => before.includes(key) && !targets.includes(key));

export const cureKey = (cause: Cause): string => JSON.stringify(commandsOf(cause));

/** Each cure is tried once. Of the suspects that share it, the one about a failing resource explains most. */
export function onePerCure(suspects: readonly Cause[], failing: ReadonlySet<string>): Cause[] {
  const curable = suspects.filter((each) => commandsOf(each).length > 0);
  const isAboutFailure = ({ resources = [] }: Cause) => resources.some((id) => failing.has(id));
  const groups = Map.groupBy(curable, cureKey);
  return [...groups.values()].map((alike) => alike.find(isAboutFailure) ?? alike[0]);
}

/** An aftermath counts as the cause only if nothing else had to be cured. */
export const rootsOf = (cured: readonly Cause[]): readonly Cause[] =>
  cured.every(isAftermath) ? cured : cured.filter((each) => !isAftermath(each));

/** What came of one suspect's cure, when no cure could be proved. */
export interface CureAttempt {
  readonly suspect: Cause;
  /** The suspect is the finding itself, such as a broken rule. */
  readonly isFinding: boolean;
  /** The review had found the suspect before any fault. */
  readonly isOld: boolean;
  /** The cure could be applied, and brought no new weakness. */
  readonly isComplete: boolean;
  /** `skipped`: with the cure, the scenario's fault could not happen. `untried`: there were too many suspects. */
  readonly symptom: 'gone' | 'skipped' | 'untried' | 'remains';
}

/** A fail count from before the test explains a symptom by itself, if the symptom goes when it is cleared. */
const isDecisive = ({ suspect, isOld, symptom }: CureAttempt) =>
  suspect.kind === 'fail-count' && isOld && symptom === 'gone';

/** Only a complete cure that changes nothing clears a suspect. */
const isRefuted = ({ isFinding, isComplete, symptom }: CureAttempt) =>
  isComplete && !isFinding && symptom === 'remains';

/** The suspects that are still worth naming, the vague ones last. */
export function remainingSuspects(attempts: readonly CureAttempt[]): Cause[] {
  const decisive = attempts.find(isDecisive);
  if (decisive) return [decisive.suspect];

  return attempts
    .filter((attempt) => !isAftermath(attempt.suspect) && !isRefuted(attempt))
    .map(({ suspect }) => suspect)
    .sort((a, b) => Number(isVague(a)) - Number(isVague(b)));
}
