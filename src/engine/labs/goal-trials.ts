import { appliesTo } from '../../analysis/health/trials';
import type { Verdict } from '../../lab/grading/goals';
import type { World } from '../../world/world';

/** Runs the goals' slow trials in the background, for one world at a time, so that the other goals needn't wait. */
export class GoalTrials {
  /** The goals that wait for trials, with the verdict of their last ones. */
  #waiting = new Map<string, { verdict?: Verdict }>();
  #world: World | null = null;
  #next: (() => Promise<readonly Verdict[]>) | null = null;
  #isRunning = false;

  constructor(readonly changed: () => void) {}

  get isRunning(): boolean {
    return this.#isRunning;
  }

  /** A verdict outlasts idling and commands that only look. After any other change, its goal is checking again. */
  complete(quick: readonly Verdict[]): readonly Verdict[] {
    return this.#waiting.size === 0 ? quick : quick.map((each) => this.#waiting.get(each.goal)?.verdict ?? each);
  }

  /** Has `grade` decide the goals that `quick` left open. It replaces a request that has not begun. */
  async request(world: World, quick: readonly Verdict[], grade: () => Promise<readonly Verdict[]>): Promise<void> {
    if (this.#world && !appliesTo(this.#world, world)) this.forget();
    this.#world = world;
    const open = quick.filter(({ isChecking }) => isChecking);
    this.#waiting = new Map(open.map(({ goal }) => [goal, this.#waiting.get(goal) ?? {}]));
    this.#next = open.length > 0 ? grade : null;
    if (this.#isRunning) return;
    this.#isRunning = true;
    try {
      while (this.#next) {
        const [run, waiting] = [this.#next, this.#waiting];
        this.#next = null;
        const verdicts = await run();
        for (const [goal, entry] of waiting) entry.verdict = verdicts.find((each) => each.goal === goal);
        this.changed();
      }
    } finally {
      this.#isRunning = false;
    }
  }

  forget(): void {
    this.#waiting = new Map();
    this.#next = null;
  }
}
