import type { World } from '../../world/world';
import { BACKLOG_MAX, goalFinder, PastSeconds } from '../labs/past-seconds';
import type { LabPort } from '../ports';

/** A goal is logged shortly after it was met. A fast-forwarding clock makes this many worlds in that time. */
const WORLDS_KEPT = 4_000;
/** Probes are slower than expressions: they run in this many of the latest worlds, and in as many spread over the rest. */
const WORLDS_PROBED = 40;
/** A claim may be a whole backlog late, and so may the claim of a goal that it requires. */
const SECONDS_KEPT = 3 * BACKLOG_MAX;

/** Finds the latched goals that a replay has met. The log's own claims only say which goals to look for, and when. */
export class LatchedGoals {
  readonly #lab: LabPort;
  readonly #wanted = new Set<string>();
  readonly #seconds = new PastSeconds();
  #recent: World[] = [];

  constructor(lab: LabPort) {
    this.#lab = lab;
  }

  get lab(): string {
    return this.#lab.id;
  }

  /** Looks for these goals from now on. Goals that this revision of the lab does not latch are ignored. */
  want(goals: readonly string[]): void {
    for (const { id, latched } of this.#lab.goals) if (latched && goals.includes(id)) this.#wanted.add(id);
  }

  isWanted(goal: string): boolean {
    return this.#wanted.has(goal);
  }

  observe(world: World): void {
    this.#seconds.observe(world);
    if (this.#seconds.worlds.length > SECONDS_KEPT) this.#seconds.worlds.shift();

    const last = this.#recent.at(-1);
    if (world.machines === last?.machines && world.lab === last.lab) this.#recent.pop();
    if (this.#recent.push(world) > 2 * WORLDS_KEPT) this.#recent = this.#recent.slice(-WORLDS_KEPT);
  }

  /** Returns the wanted goals that are met now or were met recently, and stops looking for them. */
  async find(present: World, { probePast }: { readonly probePast: boolean }): Promise<string[]> {
    const found: string[] = [];
    if (this.#wanted.size === 0) return found;
    for await (const met of this.#candidates(present, probePast)) {
      found.push(...met.filter((goal) => this.#wanted.delete(goal)));
      if (this.#wanted.size === 0) return found;
    }
    // Every later search would look through the same worlds in vain; the latest ones may still be probed.
    this.#recent = this.#recent.slice(-WORLDS_PROBED);
    return found;
  }

  /** The goals met in each world, the most likely worlds first. */
  async *#candidates(present: World, probePast: boolean): AsyncGenerator<readonly string[]> {
    const met = async (world: World) =>
      (await this.#lab.grade(world)).flatMap(({ goal, verdict }) => (verdict === 'met' ? [goal] : []));
    yield met(present);
    const worlds = this.#recent.toReversed();
    for (const world of worlds) yield this.#lab.latchedGoalsMet(world);
    if (!probePast) return;
    const stride = Math.ceil(worlds.length / WORLDS_PROBED);
    for (const [at, world] of worlds.entries()) if (at < WORLDS_PROBED || at % stride === 0) yield met(world);

    const find = goalFinder(this.#lab);
    for (const world of this.#seconds.worlds) yield find(world);
  }
}
