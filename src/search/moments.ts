/** Plays a first fault alone, and notes the moments at which a second one could matter. */

import type { Baseline } from '../analysis/stress/baseline';
import { newEntries } from '../faults/watchers/watcher';
import { matchesKind } from '../kernel/history-kinds';
import type { Millis } from '../world/time';
import type { World } from '../world/world';
import { openingOf } from './opening';
import { type Checkpoint, Run } from './run';
import { type Pair, scheduleOf } from './schedule';
import { rememberAlone } from './spaced-out';

/** A fault takes seconds to be noticed, so it also matters how far a wait has got. Long waits are cut into few parts. */
const WAIT_STEP_MS = 1000;
const WAIT_PARTS_MAX = 12;
/** The least distance between the moments of each pass. The last pass takes all that remain. */
const SPACING_MS = [4000, 900, 0];
export const PASSES = SPACING_MS.length;
/** A fence loop would have no end of them. */
const CHANGES_MAX = 120;

export interface Recovery {
  /** Since the fault, in order. The last is after the cluster has settled. */
  readonly moments: readonly Millis[];
  /** The same moments, from coarse to fine. */
  readonly passes: readonly (readonly Millis[])[];
  /** The latest from which a run can reach a moment. */
  checkpointAt(atMs: Millis): Checkpoint | undefined;
}

interface TimedCheckpoint {
  readonly atMs: Millis;
  readonly checkpoint: Checkpoint;
}

/** The agents and fence requests that are under way, whose beginnings are not in the history. */
const activityIn = ({ machines }: World) =>
  Object.values(machines)
    .map(({ pacemaker }) => [
      pacemaker?.executor.running.flatMap(({ operation, callId }) => (operation === 'monitor' ? [] : callId)),
      pacemaker?.fencer?.runs.map(({ startedAt }) => `${startedAt}`),
    ])
    .join();

/** Follows a run of one fault. */
export class RecoveryRecorder {
  readonly #changes: Millis[] = [];
  readonly #checkpoints: TimedCheckpoint[] = [];
  #seen: { world: World; activity: string };

  constructor({ world }: Baseline) {
    this.#seen = { world, activity: '' };
  }

  readonly instant = (run: Run): void => {
    if (this.#changes.length >= CHANGES_MAX) return;

    const { world, elapsedMs: atMs } = run;
    const activity = activityIn(world);
    const isChange =
      activity !== this.#seen.activity ||
      newEntries(this.#seen.world, world).some(({ kind }) => !matchesKind(kind, ['unit.*']));
    this.#seen = { world, activity };
    if (isChange) this.#changes.push(atMs);

    const checkpoint = run.checkpoint();
    if (checkpoint) this.#checkpoints.push({ atMs, checkpoint });
  };

  /** `run` has been played to its end. */
  finish(run: Run): Recovery {
    const changes = this.#changes;
    const settled = changes.length > 0 && changes.length < CHANGES_MAX ? [run.elapsedMs] : [];
    const moments = [...new Set([...changes.flatMap((from, at) => across(from, changes[at + 1] ?? from)), ...settled])];
    const kept = new Set(moments.flatMap((time) => latestAt(this.#checkpoints, time) ?? []));
    return recoveryOf(moments, [...kept]);
  }
}

const latestAt = (checkpoints: readonly TimedCheckpoint[], time: Millis) =>
  checkpoints.findLast(({ atMs }) => atMs <= time);

/** Apart from the recorder, so that its closure doesn't keep the worlds of all other instants. */
const recoveryOf = (moments: readonly Millis[], checkpoints: readonly TimedCheckpoint[]): Recovery => ({
  moments,
  passes: passesOf(moments),
  checkpointAt: (time) => latestAt(checkpoints, time)?.checkpoint,
});

export async function recoveryFrom(baseline: Baseline, { chance, first }: Pair): Promise<Recovery> {
  const recorder = new RecoveryRecorder(baseline);
  const run = new Run(baseline, recorder, await openingOf(baseline, chance));
  const outcome = await run.play(scheduleOf({ chance, first }));
  if (!chance) rememberAlone(baseline, first, run, outcome);
  return recorder.finish(run);
}

function across(from: Millis, to: Millis): Millis[] {
  const length = Math.max(1, Math.min(Math.round((to - from) / WAIT_STEP_MS), WAIT_PARTS_MAX));
  return Array.from({ length }, (_, part) => from + Math.round(((to - from) * part) / length));
}

function passesOf(moments: readonly Millis[]): Millis[][] {
  const taken: Millis[] = [];
  return SPACING_MS.map((spacing) => {
    const known = taken.length;
    for (const moment of moments) if (taken.every((other) => Math.abs(other - moment) > spacing)) taken.push(moment);
    return taken.slice(known);
  });
}
