import type { Lab } from '../lab/format/model';
import { asHandedIn } from '../lab/grading/after-actions';
import { afterCommands } from '../lab/grading/conditional-commands';
import { MistakeError } from '../text/mistake';
import type { World } from '../world/world';
import type { Subject } from './subject';
import { cameToRest } from './work/replay';

/** An exam's task is graded as if its planted fault had been repaired, so that fault is never its cause. */
async function withoutOtherFaults(lab: Lab, goal: string, world: World): Promise<World> {
  const commands = lab.repairs.filter((repair) => repair.goal !== goal).flatMap((repair) => repair.commands ?? []);
  if (commands.length === 0) return world;

  try {
    return await afterCommands(commands, world);
  } catch (error) {
    // The repair needs a machine that is off, and grading goes without it too.
    if (!(error instanceof MistakeError)) throw error;
    return world;
  }
}

/** The world in which a subject's checks run. */
export async function asGraded(lab: Lab, subject: Subject, world: World): Promise<World> {
  if (!('goal' in subject)) return world;

  const handedIn = await asHandedIn(world);
  const repaired = await withoutOtherFaults(lab, subject.goal.id, handedIn);
  return repaired === handedIn ? world : cameToRest(lab, repaired);
}
