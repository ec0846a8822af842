import type { Command } from '../../analysis/diagnosis/cause';
import { weakMemoize, weakMemoizeBy } from '../../kernel/memoize';
import { Sandbox } from '../../simulation/scripts/sandbox';
import type { ScriptStep } from '../../simulation/scripts/script';
import type { World } from '../../world/world';
import { HINTS } from '../format/hint-mistakes';
import type { Lab } from '../format/model';
import { type Problem, placed } from '../format/problem';
import type { ActionFile } from '../format/schema';
import { performAction } from '../grading/actions';
import { adviceFor, afterTyping, lastResort } from '../grading/advice';
import { unmetVisibleGoals, type Verdict } from '../grading/goals';
import { latchGoals, settle } from '../grading/settle';
import { originOf, startOf } from '../worlds/start-of';

/** A path of more hints than this counts as a loop. */
export const HINTS_MAX = 60;
/** So do this many in a row that were each given before, with the same verdicts. One alone may be needed again, as a save is. */
const REPEATS_MAX = 5;

/** A lab without hints has cards, so the diagnosis needn't lead all the way. */
export const promisesHints = ({ hasHints, hints, findsCauses }: Lab): boolean =>
  hasHints && (hints.length > 0 || !findsCauses);

/** The ways by the first and by the last open goal mostly coincide. With the same worlds, they share their grades too. */
const settledOf = weakMemoize((lab: Lab) => weakMemoize((world: World) => settle(lab, world)));
const typistOf = weakMemoize((lab: Lab) =>
  weakMemoizeBy(
    (world: World, command: Command) => afterTyping(lab, world, command),
    (command) => JSON.stringify(command),
  ),
);

export interface Way {
  /** How many hints were followed. */
  readonly typed: number;
  /** Why the hints lead no further; null if every goal is met. */
  readonly stuck: Problem | null;
}

/** Whether the card after some steps shows a slip with its correction. */
export type FindsSlip = (lab: Lab, start: World, steps: readonly ScriptStep[]) => Promise<boolean>;

/** An attempt with a slip. */
interface Slip {
  readonly start: World;
  readonly steps: readonly ScriptStep[];
  readonly findsSlip: FindsSlip | undefined;
}

/**
 * Like `followHints`, from the end of an attempt with a slip. A student whose card marks the word can go back and correct it,
 * so no hint has to be written for that. The proof asks for the card only where the hints are not enough.
 */
export async function followHintsAfter(slip: Slip, lab: Lab, end: World, ask: 0 | -1): Promise<Way> {
  const way = await followHints(lab, end, ask);
  const isMarked = way.stuck && lab.findsCauses && (await slip.findsSlip?.(lab, slip.start, slip.steps));
  return isMarked ? { ...way, stuck: null } : way;
}

/** Types what the last rung of each hint says until every goal is met. `ask`: which of the open goals is asked about. */
export async function followHints(lab: Lab, start: World, ask: 0 | -1): Promise<Way> {
  // Ignore the time limit: the detour before the hints may have used it up.
  let world: World =
    start.lab?.deadline === undefined
      ? start
      : { ...start, lab: { ...start.lab, deadline: undefined, handedIn: undefined } };
  world = await settledOf(lab)(world);
  const first = world;
  let former = '';
  let wasReset = false;
  const situations = new Set<string>();
  let repeats = 0;
  for (let typed = 0; ; typed++) {
    const unmet = await unmetVisibleGoals(lab, world);
    const open = unmet.at(ask);
    if (!open) return { typed, stuck: null };
    const { goal, reason } = open;
    const { command, ladder, onlyLooks } = (await adviceFor(lab, world, goal)) ?? {};
    const lost = (!command || onlyLooks) && (await lostGuard(lab, world));
    if (lost) return { typed, stuck: await harmDone(lab, first, lost, former) };
    if (!command && !ladder) {
      const last = lab.hints.findLast((each) => each.goal === goal)?.at ?? -1;
      return { typed, stuck: { ...lab.source.place(['hints', last, 'when']), ...HINTS.noneFits(goal, reason) } };
    }
    if (ladder?.do) {
      const [actions, place] = [ladder.do, lab.source.place(['hints', ladder.at, 'do'])];
      if (wasReset) return { typed, stuck: { ...place, ...HINTS.useless('do', goal, reason) } };
      [wasReset, former] = [true, ''];
      world = await placed(place, () => fromStart(lab, start, actions));
      continue;
    }
    const place = lab.source.place(ladder ? ['hints', ladder.at, 'command'] : ['hints']);
    const line = command
      ? `${command.machine}# ${command.text}`
      : `${ladder?.command?.machine}# ${ladder?.command?.type}`;
    const situation = JSON.stringify([line, unmet]);
    repeats = situations.has(situation) ? repeats + 1 : 0;
    if (!command || line === former || typed === HINTS_MAX || repeats === REPEATS_MAX)
      return { typed, stuck: { ...place, ...HINTS.useless(line, goal, reason) } };
    former = line;
    situations.add(situation);
    world = await placed(place, () => typistOf(lab)(world, command));
  }
}

/** Only undo brings back what a guard protects, if it has no hints or only one that looks. */
async function lostGuard(lab: Lab, world: World): Promise<Verdict | undefined> {
  for (const verdict of await unmetVisibleGoals(lab, world)) {
    const { goal } = verdict;
    if (!lab.goals.some(({ id, guard }) => guard && id === goal)) continue;
    if (!lab.hints.some((hint) => hint.goal === goal) || (await lastResort(lab, world, goal))) return verdict;
  }
  return undefined;
}

/** A step's hints were written for other machines, so they may take what an earlier service has. */
async function harmDone(lab: Lab, first: World, { goal, reason }: Verdict, line: string): Promise<Problem | null> {
  if (!lab.part || (await lostGuard(lab, first))) return null;
  return { ...lab.source.place(['hints']), ...HINTS.breaksGuard(line, goal, reason) };
}

async function fromStart(lab: Lab, student: World, actions: readonly ActionFile[]): Promise<World> {
  const sandbox = new Sandbox(await startOf(lab, originOf(student)));
  for (const action of actions) {
    await performAction(sandbox, action);
    await latchGoals(lab, sandbox);
  }
  return settle(lab, sandbox.world);
}
