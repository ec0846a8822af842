/** A change may pass one check by chance. It is believed only if all else that held still holds with it. */
import type { Lab, Trial } from '../lab/format/model';
import { grade, unmetRequiredGoals } from '../lab/grading/goals';
import type { World } from '../world/world';
import { holdsEntirely, keepsGoals, type Subject, standingOf } from './subject';

/** Whether a world keeps what held. `completed` is that world with the rest of the solution, if the check passes only then. */
export type Confirm = (changed: World, completed?: World) => Promise<boolean>;

/** `failed` has the ids of the trials that are known to fail in `world`. */
export function confirmationIn(lab: Lab, world: World, subject: Subject, failed: readonly string[]): Confirm {
  const passes = async (trial: Trial, tried: World) => holdsEntirely(await standingOf({ trial }, tried));
  const held = new Map<Trial, boolean>(lab.exam.filter(({ id }) => failed.includes(id)).map((trial) => [trial, false]));

  return async (changed, completed = changed) => {
    if (!(await keepsGoals(lab, world, changed, true))) return false;
    if (!(await isTestable(lab, world, subject))) return true;
    for (const trial of lab.exam) {
      if (held.get(trial) === false || (await passes(trial, completed))) continue;
      if (!held.has(trial)) held.set(trial, await passes(trial, world));
      if (held.get(trial)) return false;
    }
    return true;
  };
}

/** Until the required goals are met, the test can't be taken, and a trial may pass for lack of anything to fail. */
async function isTestable(lab: Lab, world: World, subject: Subject): Promise<boolean> {
  if ('trial' in subject) return true;
  return subject.goal.level !== 'required' && unmetRequiredGoals(lab, await grade(lab, world)).length === 0;
}
