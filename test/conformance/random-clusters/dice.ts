import { seedRandom } from '../../../src/kernel/random';

/** Seeded choices. */
export class Dice {
  #state: number;

  constructor(seed: number) {
    this.#state = seedRandom(seed)[0];
  }

  /** From `low` to `high`, both included. */
  between(low: number, high: number): number {
    const [word, next] = seedRandom(this.#state);
    this.#state = next;
    return low + (word % (high - low + 1));
  }

  chance(percent: number): boolean {
    return this.between(1, 100) <= percent;
  }

  pick<T>(items: readonly T[]): T {
    return items[this.between(0, items.length - 1)] as T;
  }

  /** One of the items, so many times in a hundred. */
  maybe<T>(percent: number, ...items: T[]): T | undefined {
    return this.chance(percent) ? this.pick(items) : undefined;
  }

  shuffled<T>(items: readonly T[]): T[] {
    const rest = [...items];
    return items.flatMap(() => rest.splice(this.between(0, rest.length - 1), 1));
  }

  /** From `low` to `high` results of `make`. */
  some<T>(low: number, high: number, make: (index: number) => T): T[] {
    return Array.from({ length: this.between(low, high) }, (_, index) => make(index));
  }
}
