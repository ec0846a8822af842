/** Finds the commands that have the effect of a finding's edit in the world that the student is in now. */

import type { Command } from '../../analysis/diagnosis/cause';
import type { Lab } from '../../lab/format/model';
import type { World } from '../../world/world';
import { commandOf } from '../cause';
import type { Confirm } from '../confirmation';
import { renamed } from '../edits/tokens';
import type { Finding } from '../search';
import { holdsEntirely, keepsGoals, losesCheck, type Subject, standingOf } from '../subject';
import { experiment } from '../work/experiment';
import { isWait } from '../work/line';
import { cameToRest, type Replay } from '../work/replay';
import { drafted, type Reach } from './draft';
import { fewest } from './fewest';
import { type Step, stepsOf, type Typed, typeLines } from './typing';

/** A longer repair is no help: undoing is quicker. A command that is typed on several machines is one step. */
const STEPS_MAX = 12;

const REACHES: readonly Reach[] = ['none', 'machine', 'all', 'staged'];

export interface Repair {
  readonly commands: Command[];
  /** The copy in which they were typed. A mere next step has none. */
  readonly world?: World;
}

export const repairFrom = (typed: readonly Typed[], world: World): Required<Repair> => ({
  commands: typed.map(({ line }) => commandOf(line)),
  world,
});

/** Commands that take back a mistake stay, although no check may miss them. So do constraints and waits. */
const STAYS = /\b(delete|remove|userdel|rm|umount|sleep|constraint)\b/;

/** A draft without the commands that the goal or trial doesn't need. */
async function shortened(
  lab: Lab,
  typed: readonly Typed[],
  present: World,
  isEnough: (world: World) => Promise<boolean>,
): Promise<Required<Repair>> {
  const steps = stepsOf(typed.map(({ line }) => line));
  const optional = steps.filter((step) => !step.some(({ command }) => STAYS.test(command)));
  const tried = async (kept: readonly Step[]) => {
    const some = await typeLines(
      lab,
      present,
      steps.filter((step) => kept.includes(step) || !optional.includes(step)).flat(),
    );
    return repairFrom(some, await cameToRest(lab, some.at(-1)?.world ?? present));
  };

  return tried(await fewest(optional, async (kept) => isEnough((await tried(kept)).world)));
}

const stepsIn = (typed: readonly Typed[]) =>
  new Set(typed.flatMap(({ line }) => (isWait(line) ? [] : renamed(commandOf(line).text, line.machine, '')))).size;

/** Null if no repair was found. One that is returned has made the check pass in a copy of `present`, and broken nothing. */
export async function repairOf(
  finding: Finding,
  work: Replay,
  subject: Subject,
  present: World,
  confirm: Confirm,
): Promise<Repair | null> {
  const { edit, replay } = finding;
  const tried = new Set<string>();
  const proved = async (typed: readonly Typed[]): Promise<Required<Repair> | null> => {
    const commands = typed.map(({ line }) => commandOf(line));
    const [last, key] = [typed.at(-1), JSON.stringify(commands)];
    if (!last || stepsIn(typed) > STEPS_MAX || tried.has(key)) return null;
    tried.add(key);
    const world = await cameToRest(work.lab, last.world);
    const isEnough = (each: World) => works(each, finding, subject, present, confirm);
    return (await isEnough(world)) ? shortened(work.lab, typed, present, isEnough) : null;
  };
  return experiment(null, async () => {
    const drafts: Typed[][] = [];
    for (const reach of REACHES) {
      const typed = await drafted(edit, replay, work, present, reach);
      drafts.push(typed);
      const repair = await proved(typed);
      if (repair) return repair;
    }

    let repair: Repair | null = null;
    for (const typed of drafts) repair ??= await proved(await untilMet(typed, subject));
    return repair;
  });
}

/** The first commands of a draft, up to where the goal's quick checks pass. The others belong to later goals. */
async function untilMet(typed: readonly Typed[], subject: Subject): Promise<readonly Typed[]> {
  if (!('goal' in subject)) return [];
  for (const [at, { world }] of typed.entries())
    if (holdsEntirely(await standingOf(subject, world, false))) return typed.slice(0, at + 1);
  return [];
}

async function works(
  repaired: World,
  { replay, gains }: Finding,
  subject: Subject,
  present: World,
  confirm: Confirm,
): Promise<boolean> {
  if (!(await keepsGoals(replay.lab, present, repaired, false))) return false;

  const standing = await standingOf(subject, repaired);
  if (!gains.every((check) => standing.get(check) === null)) return false;

  // Commands that pass fewer checks than the corrected work have adapted the rest to the slip, or repaired only a part of it.
  const isLess = !holdsEntirely(standing) && losesCheck(await standingOf(subject, await replay.end()), standing);
  return !isLess && confirm(repaired);
}
