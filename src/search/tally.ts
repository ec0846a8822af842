/** Adds up the sweeps of a search, in the order of the plan. */
import type { Trial } from './explorer';
import type { Coverage, Lead } from './finding';
import type { Harm } from './harm';
import type { Sweep } from './plan';
import type { Sighting } from './progress';
import { pairKey } from './schedule';

/** More than one of the same kinds of fault, since a merged run may not do its harm when it is played in full. */
const ALIKE_MAX = 2;
const LEADS_MAX = 24;

export class Tally {
  readonly sightings: Sighting[] = [];
  readonly #harmful = new Map<Harm['kind'], Map<string, Lead[]>>();
  readonly #budget: number;
  readonly #counts = { schedules: 0, merged: 0, excused: 0, unfinished: 0, harmful: 0, withChance: 0 };
  readonly #passesLeft = new Map<string, number>();
  readonly #tried = new Set<string>();
  #complete = 0;

  constructor(budget: number, plan: readonly Sweep[]) {
    this.#budget = budget;
    for (const key of plan.filter(({ second }) => second).map(pairKey))
      this.#passesLeft.set(key, (this.#passesLeft.get(key) ?? 0) + 1);
  }

  get remaining(): number {
    return this.#budget - this.#counts.schedules;
  }

  /** The schedules worth explaining, for each kind of harm. */
  get leads(): [Harm['kind'], Lead[]][] {
    return [...this.#harmful].map(([kind, byPair]) => [kind, bestOf([...byPair.values()])]);
  }

  get coverage(): Coverage {
    const pairs = { all: this.#passesLeft.size, tried: this.#tried.size, complete: this.#complete };
    return { budget: this.#budget, ...this.#counts, pairs };
  }

  add(sweep: Sweep, trials: readonly Trial[]): void {
    const counts = this.#counts;
    const { chance, first, second } = sweep;
    for (const { atMs, harms, end, excused } of trials.slice(0, this.remaining)) {
      counts.schedules++;
      if (end === 'merged') counts.merged++;
      if (end === 'unfinished') counts.unfinished++;
      if (excused.length > 0) counts.excused++;
      if (chance) counts.withChance++;
      if (harms[0]) {
        counts.harmful++;
        if (!this.#harmful.has(harms[0].kind)) this.sightings.push({ pair: sweep, harm: harms[0] });
        this.#keep(harms[0].kind, { chance, first, second, atMs });
      }
    }
    if (!second || chance) return;
    const key = pairKey(sweep);
    const left = (this.#passesLeft.get(key) ?? 0) - 1;
    this.#passesLeft.set(key, left);
    this.#tried.add(key);
    if (left === 0 && this.remaining > 0) this.#complete++;
  }

  #keep(kind: Harm['kind'], lead: Lead): void {
    const byPair = this.#harmful.get(kind) ?? new Map<string, Lead[]>();
    const alike = byPair.get(pairKey(lead)) ?? [];
    alike.push(lead);
    this.#harmful.set(kind, byPair.set(pairKey(lead), alike));
  }
}

/** Single faults come first, and then the pairs that did harm in the most seconds, whose windows are likely the widest. */
function bestOf(pairs: readonly Lead[][]): Lead[] {
  const width = (leads: readonly Lead[]) =>
    leads[0]?.second ? new Set(leads.map(({ atMs }) => Math.round(atMs / 1000))).size : Number.MAX_SAFE_INTEGER;
  const best: Lead[] = [];
  for (const leads of pairs.toSorted((a, b) => width(b) - width(a)))
    for (const lead of leads) {
      const alike = best.filter(
        ({ first, second }) => first.kind === lead.first.kind && second?.kind === lead.second?.kind,
      );
      if (alike.length < ALIKE_MAX) best.push(lead);
    }
  return best.slice(0, LEADS_MAX);
}
