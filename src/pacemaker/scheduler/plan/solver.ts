/** Derives facts from rules, and remembers which rule gave each. It knows nothing about clusters. */

/** Something that may turn out to be so. Once it is, it stays so. */
export class Fact<Cause> {
  cause: Cause | null = null;
  /** Facts that were concluded earlier have lower numbers; 0 for those that were given. */
  turn = 0;
  /** The rule sets to look at again, and the tallies to count down, when it is concluded. */
  readers: RuleSet<Cause>[] | null = null;
  tallies: Tally<Cause>[] | null = null;

  get holds(): boolean {
    return this.cause !== null;
  }

  /** States it as given. The first cause is kept. */
  assert(cause: Cause): void {
    this.cause ??= cause;
  }
}

export interface Rule<Cause> {
  readonly when: readonly Fact<Cause>[];
  /** Judged at the moment at which all of `when` hold. */
  readonly unless?: Fact<Cause> | undefined;
  readonly conclude: Fact<Cause>;
  readonly cause: Cause;
  /** The rules to go on with. All other consequences wait for the end of the batch. */
  readonly resume?: RuleSet<Cause> | undefined;
}

/** Rules that are tried together, in their order. */
type RuleSet<Cause> = readonly Rule<Cause>[];

interface Tally<Cause> {
  missing: number;
  readonly conclude: Fact<Cause>;
  readonly cause: Cause;
}

const holds = (fact: Fact<unknown>): boolean => fact.holds;

export class Solver<Cause> {
  readonly #batches: (readonly RuleSet<Cause>[])[] = [];
  /** Rule sets to look at again: a stack of those that come at once, and a queue of those that wait for the batch's end. */
  readonly #urgent: RuleSet<Cause>[] = [];
  readonly #waiting: RuleSet<Cause>[] = [];
  #turn = 0;

  /** The order of batches, and of the sets in them, decides which of several causes a fact gets. */
  addBatch(sets: readonly RuleSet<Cause>[]): void {
    this.#batches.push(sets);
    for (const set of sets)
      for (const { when } of set)
        for (const fact of when) {
          fact.readers ??= [];
          if (fact.readers.at(-1) !== set) fact.readers.push(set);
        }
  }

  /** A definition: `conclude` holds from the moment at which `count` of the facts do. */
  addTally(facts: readonly Fact<Cause>[], count: number, conclude: Fact<Cause>, cause: Cause): void {
    const tally = { missing: count, conclude, cause };
    for (const fact of facts) {
      if (fact.holds) tally.missing--;
      else {
        fact.tallies ??= [];
        fact.tallies.push(tally);
      }
    }
    if (tally.missing <= 0) this.#conclude(conclude, cause);
  }

  /** Batches may be added afterwards, and solved in their turn. */
  solve(): void {
    this.#urgent.length = 0;
    for (const batch of this.#batches.splice(0)) {
      for (const set of batch) this.#follow(set);
      for (const set of this.#waiting) this.#follow(set);
      this.#waiting.length = 0;
    }
  }

  /** Tries a rule set, and follows up its consequences depth first. */
  #follow(first: RuleSet<Cause>): void {
    for (let set: RuleSet<Cause> | undefined = first; set; set = this.#urgent.pop())
      for (const { when, unless, conclude, cause, resume } of set) {
        if (conclude.holds || unless?.holds || !when.every(holds)) continue;
        this.#conclude(conclude, cause, resume !== undefined);
        if (resume) this.#urgent.push(resume);
      }
  }

  #conclude(fact: Fact<Cause>, cause: Cause, canWait = false): void {
    if (fact.holds) return;
    fact.cause = cause;
    fact.turn = ++this.#turn;
    if (canWait) for (const set of fact.readers ?? []) this.#waiting.push(set);
    else for (const set of fact.readers?.toReversed() ?? []) this.#urgent.push(set);
    for (const tally of fact.tallies ?? [])
      if (--tally.missing === 0) this.#conclude(tally.conclude, tally.cause, canWait);
  }
}
