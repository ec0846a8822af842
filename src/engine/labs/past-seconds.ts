import type { World } from '../../world/world';
import type { LabPort } from '../ports';

/** The clock waits while this many seconds are unchecked, so a replay knows how far back a claimed goal can lie. */
export const BACKLOG_MAX = 300;

const secondOf = ({ now }: World) => Math.floor(now / 1000);

/**
 * The last world of each simulated second in which a machine changed. These don't depend on the computer's speed, so a
 * student's page and a replay find the same latched goals in them.
 */
export class PastSeconds {
  /** The oldest comes first. Worlds share their unchanged parts, so keeping them is cheap. */
  readonly worlds: World[] = [];
  #latest: World | undefined;
  #kept: World['machines'] | undefined;

  observe(world: World): void {
    const previous = this.#latest;
    this.#latest = world;
    if (!previous || secondOf(previous) === secondOf(world) || previous.machines === this.#kept) return;
    this.#kept = previous.machines;
    this.worlds.push(previous);
  }
}

/**
 * Returns a function that takes past worlds in order, and gives the latched goals that each is the first to meet. A goal may
 * require an earlier one, which the worlds in between don't record yet.
 */
export function goalFinder(lab: LabPort): (world: World) => Promise<readonly string[]> {
  const found = new Map<string, number>();
  return async (world) => {
    if (!world.lab) return [];
    const reached = { ...Object.fromEntries(found), ...world.lab.reached };
    const goals = await lab.probeLatchedGoals(found.size > 0 ? { ...world, lab: { ...world.lab, reached } } : world);
    for (const goal of goals) found.set(goal, world.now);
    return goals;
  };
}
