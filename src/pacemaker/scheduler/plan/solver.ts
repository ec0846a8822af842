/** A generic rule solver. It derives facts from rules and records the cause of each. */

/** A proposition that the solver may prove. The solver never retracts a fact. */
export class Fact<Cause> {
  cause: Cause | null = null;
  /** The fact's position in the order of conclusions; 0 for facts that were given. */
  turn = 0;
  /** The rule sets to re-evaluate when this fact is concluded. */
  readers: RuleSet<Cause>[] | null = null;
  tallies: Tally<Cause>[] | null = null;

  get holds(): boolean {
    return this.cause !== null;
  }

  /** Marks the fact as given. If it already holds, its first cause is kept. */
  assert(cause: Cause): void {
    this.cause ??= cause;
  }
}

export interface Rule<Cause> {
  readonly when: readonly Fact<Cause>[];
  /** A fact that suppresses the rule if it holds at the moment when all facts in `when` do. */
  readonly unless?: Fact<Cause> | undefined;
  readonly conclude: Fact<Cause>;
  readonly cause: Cause;
  /** The rules to evaluate immediately after this one fires. All other consequences wait until the end of the batch. */
  readonly resume?: RuleSet<Cause> | undefined;
}

/** A list of rules that is always evaluated whole, from first to last. */
type RuleSet<Cause> = readonly Rule<Cause>[];

interface Tally<Cause> {
  missing: number;
  readonly conclude: Fact<Cause>;
  readonly cause: Cause;
}

const holds = (fact: Fact<unknown>): boolean => fact.holds;

export class Solver<Cause> {
  /** The unsolved batches. A batch is the rule sets of one `addBatch` call, and is finished before the next begins. */
  readonly #batches: (readonly RuleSet<Cause>[])[] = [];
  /** A stack of rule sets to evaluate again right after the current one, because a fact in their `when` now holds. */
  readonly #urgent: RuleSet<Cause>[] = [];
  /** The same for facts concluded by a rule with `resume`. These sets wait until the rest of the batch is evaluated. */
  readonly #waiting: RuleSet<Cause>[] = [];
  #turn = 0;

  /**
   * Adds a batch of rule sets. The order of batches and sets determines which of several possible causes a fact gets.
   */
  addBatch(sets: readonly RuleSet<Cause>[]): void {
    this.#batches.push(sets);
    for (const set of sets)
      for (const { when } of set)
        for (const fact of when) {
          // A fact that holds is not concluded again, so it needs no readers.
          if (fact.holds) continue;
          if (!fact.readers) fact.readers = [set];
          else if (fact.readers.at(-1) !== set) fact.readers.push(set);
        }
  }

  /** Makes `conclude` hold as soon as `count` of the facts hold. */
  addTally(facts: readonly Fact<Cause>[], count: number, conclude: Fact<Cause>, cause: Cause): void {
    const tally = { missing: count, conclude, cause };
    for (const fact of facts) {
      if (fact.holds) tally.missing--;
      else if (fact.tallies) fact.tallies.push(tally);
      else fact.tallies = [tally];
    }
    if (tally.missing <= 0) this.#conclude(conclude, cause);
  }

  /** Evaluates the pending batches. More batches may be added and solved afterwards. */
  solve(): void {
    this.#urgent.length = 0;
    for (const batch of this.#batches.splice(0)) {
      for (const set of batch) this.#follow(set);
      for (const set of this.#waiting) this.#follow(set);
      this.#waiting.length = 0;
    }
  }

  /** Evaluates a rule set and then its consequences, depth first. */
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
