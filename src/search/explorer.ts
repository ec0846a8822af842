/** Tries a pair of faults at many moments. Each run begins at a checkpoint, and ends at the first state that is known. */

import type { Baseline } from '../analysis/stress/baseline';
import type { Millis } from '../world/time';
import { unexcused } from './excuses';
import type { Harm } from './harm';
import { type Recovery, RecoveryRecorder, recoveryFrom } from './moments';
import { openingOf } from './opening';
import { type Outcome, Run } from './run';
import { type Pair, scheduleOf } from './schedule';
import { rememberAlone } from './spaced-out';

/** What follows each state, by its key. */
export type States = Map<number, Outcome>;

/** One schedule of a pair, as it was played. */
export interface Trial {
  readonly atMs: Millis;
  readonly harms: readonly Harm[];
  /** `merged`: it reached a state whose outcome was known. */
  readonly end: 'played' | 'merged' | 'unfinished';
  readonly pending?: Outcome['pending'];
  /** The outages that the faults excuse. */
  readonly excused: readonly Harm[];
}

/** Each holds a hundred worlds or so. */
const RECOVERIES_MAX = 48;
/** Keeps a long search within its memory. States beyond it are just played again. */
const STATES_MAX = 1_000_000;

const recoveryKey = ({ chance, first }: Pair) => JSON.stringify([chance, first]);

export class Explorer {
  readonly baseline: Baseline;
  /** Awaited before each schedule. */
  pause?: () => Promise<unknown>;
  readonly #known: States = new Map();
  readonly #recoveries = new Map<string, Recovery>();
  /** The harmful schedules that were played to their end. Explaining a harm asks for them again and again. */
  readonly #harmful = new Map<string, Trial>();

  constructor(baseline: Baseline, pause?: Explorer['pause']) {
    this.pause = pause;
    // Each new entry copies the history, and no run reads the old ones.
    this.baseline = { ...baseline, world: { ...baseline.world, history: [] } };
  }

  learn(states: States): void {
    for (const [key, outcome] of states) if (this.#known.size < STATES_MAX) this.#known.set(key, outcome);
  }

  async recovery(pair: Pair): Promise<Recovery> {
    const recovery = this.#recoveries.get(recoveryKey(pair)) ?? (await recoveryFrom(this.baseline, pair));
    this.#keep(pair, recovery);
    return recovery;
  }

  /** Drops the recovery that has been unused for the longest time, if there are too many. */
  #keep(pair: Pair, recovery: Recovery): void {
    const key = recoveryKey(pair);
    this.#recoveries.delete(key);
    this.#recoveries.set(key, recovery);
    const [oldest = key] = this.#recoveries.keys();
    if (this.#recoveries.size > RECOVERIES_MAX) this.#recoveries.delete(oldest);
  }

  /** Null if it is impossible at that moment. With `found`, the run is merged if it can be, and adds its states there. */
  async try(pair: Pair, atMs: Millis, found?: States): Promise<Trial | null> {
    await this.pause?.();
    const key = JSON.stringify(scheduleOf(pair, atMs));
    const earlier = found ? undefined : this.#harmful.get(key);
    const trial = earlier ?? (await this.#play(pair, atMs, found));
    if (trial?.end === 'played' && trial.harms.length > 0) this.#harmful.set(key, trial);
    return trial;
  }

  async #play(pair: Pair, atMs: Millis, found?: States): Promise<Trial | null> {
    const visited: { key: number; before: readonly Harm[] }[] = [];
    let known: Outcome | undefined;
    const lull = (key: number, before: readonly Harm[]) => {
      known = found?.get(key) ?? this.#known.get(key);
      if (!known) visited.push({ key, before });
      return known;
    };

    const checkpoint = pair.second && (await this.recovery(pair)).checkpointAt(atMs);
    const from = checkpoint ?? (await openingOf(this.baseline, pair.chance));
    // A fault alone is also the recovery in which second faults will be tried.
    const recorder = pair.second || pair.chance ? undefined : new RecoveryRecorder(this.baseline);
    const run = new Run(this.baseline, { lull: found && lull, instant: recorder?.instant }, from);
    const outcome = await run.play(scheduleOf(pair, atMs));
    if (recorder && !known) {
      this.#keep(pair, recorder.finish(run));
      rememberAlone(this.baseline, pair.first, run, outcome);
    }
    if (!outcome) return null;

    for (const { key, before } of visited) {
      const later = outcome.harms.filter((harm) => !before.includes(harm));
      found?.set(key, later.length === outcome.harms.length ? outcome : { ...outcome, harms: later });
    }
    const harms = await unexcused(this.baseline, pair, outcome);
    const end = outcome.isUnfinished ? 'unfinished' : known ? 'merged' : 'played';
    return {
      atMs,
      harms,
      end,
      excused: outcome.harms.filter((harm) => !harms.includes(harm)),
      ...(outcome.pending && { pending: outcome.pending }),
    };
  }

  /** Tries at most `limit` moments of a pass. It learns nothing itself, or results would depend on who ran what. */
  async sweep(pair: Pair, pass: number, limit: number): Promise<{ trials: Trial[]; states: States }> {
    const states: States = new Map();
    const trials: Trial[] = [];
    for (const atMs of pair.second ? ((await this.recovery(pair)).passes[pass] ?? []) : [0]) {
      const trial = trials.length < limit && (await this.try(pair, atMs, states));
      if (trial) trials.push(trial);
    }
    return { trials, states };
  }
}
