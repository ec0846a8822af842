import type { Lab } from '../../lab/format/model';
import { harms } from '../../lab/prover/mutants/harms';
import { droppedOptions } from '../../lab/prover/mutants/options';
import { type Attempt, attemptOf, gradedWorlds, type Solution, someOf } from '../chooser/attempt';
import { isMet } from '../chooser/observer';
import type { RightAttempts } from '../chooser/right-attempts';

const missesGoal = ({ goals }: Lab, attempt: Attempt) =>
  someOf(goals, async (goal) => !(await someOf(gradedWorlds(attempt, goal.latched), (world) => isMet(goal, world))));

/** The prover's changes to the solution that only a waived demand would have noticed. It must not object that they pass. */
export async function exemptionsFor(lab: Lab, { steps, states, end }: Solution, right: RightAttempts) {
  if (!right.hasWaivedChecks) return [];

  const exempt = new Set<string>();
  for (const mutant of [...harms(lab, steps, end), ...droppedOptions(steps)]) {
    const attempt = await attemptOf(states.slice(0, mutant.at + 1), mutant.steps);
    if ((await right.failsWaivedCheck(attempt)) && !(await missesGoal(lab, attempt))) exempt.add(mutant.change);
  }
  return [...exempt];
}
