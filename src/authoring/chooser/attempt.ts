import type { ScriptStep } from '../../simulation/scripts/script';
import type { World } from '../../world/world';
import { afterIdling, atRest, type Outcome, runStep } from '../run-step';

/** Time for what no cluster waits for, such as a machine's boot. */
const AFTERMATH_MS = 20_000;
/** Long enough to change a timestamp's minutes and seconds. */
const DELAY_MS = 61_000;

/** A script that has been played. */
export interface Attempt {
  /** The world before each step, and after the last. */
  readonly states: readonly World[];
  /** The world once everything has come to rest. */
  readonly end: World;
}

/** An exercise's commands, or a recorded repair. */
export interface Solution extends Attempt {
  readonly steps: readonly ScriptStep[];
}

/** Plays steps after the worlds in `earlier`, and goes on after one that fails. */
export async function attemptOf(
  earlier: readonly World[],
  steps: readonly ScriptStep[],
  onFailure?: (step: ScriptStep, outcome: Outcome) => void,
): Promise<Attempt> {
  const states = [...earlier];
  for (const step of steps) {
    const outcome = await runStep(states.at(-1) as World, step);
    states.push(outcome.world);
    if (outcome.status !== 0) onFailure?.(step, outcome);
  }
  return { states, end: await atRest(await afterIdling(states.at(-1) as World, AFTERMATH_MS)) };
}

/** The end of the same solution begun later, which lacks its timestamps and random names. */
export const delayedEnd = async ({ states, steps }: Solution): Promise<World> =>
  (await attemptOf([await afterIdling(states[0] as World, DELAY_MS)], steps)).end;

/** An attempt that is graded in one world. */
export const standingAt = (end: World): Attempt => ({ states: [], end });

/** The worlds of which one must meet a goal. */
export const gradedWorlds = ({ states, end }: Attempt, isLatched: boolean): World[] =>
  isLatched ? [...states, end] : [end];

export async function someOf<Item>(items: readonly Item[], test: (item: Item) => Promise<boolean>): Promise<boolean> {
  for (const item of items) if (await test(item)) return true;
  return false;
}
