import type { CelInput } from '@bufbuild/cel';
import type { MachineFacts, WorldFacts } from '../../analysis/facts/world-facts';
import { weakMemoize } from '../../kernel/memoize';
import { celInput } from './cel-input';

/** A map with all the keys of a machine's facts, which reads and converts a value only when it is asked for. */
class LazyFacts extends Map<string, CelInput> {
  readonly #facts: MachineFacts;

  constructor(facts: MachineFacts) {
    super();
    this.#facts = facts;
    for (const key of Object.keys(facts)) this.set(key, null);
  }

  override get(key: string): CelInput | undefined {
    return this.has(key) ? celInput(this.#facts[key as keyof MachineFacts]) : undefined;
  }

  override entries() {
    return this.#whole.entries();
  }

  override values() {
    return this.#whole.values();
  }

  override forEach(...args: Parameters<Map<string, CelInput>['forEach']>): void {
    this.#whole.forEach(...args);
  }

  override [Symbol.iterator]() {
    return this.entries();
  }

  get #whole() {
    return celInput(this.#facts) as Map<string, CelInput>;
  }
}

const inputOf = weakMemoize((facts: MachineFacts) => new LazyFacts(facts));

/** The variable `machines`. Invariants are checked after every change, and read only a few of the facts. */
export const machinesInput = (machines: WorldFacts['machines']): CelInput =>
  new Map(Object.entries(machines).map(([name, facts]) => [name, inputOf(facts)]));
