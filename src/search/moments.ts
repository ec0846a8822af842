/** Plays a first fault alone, and notes the moments at which a second one could matter. */
import type { Baseline } from '../analysis/stress/baseline';
import { newEntries } from '../faults/watchers/watcher';
import type { Millis } from '../world/time';
import type { World } from '../world/world';
import { type Checkpoint, Run } from './run';
import { type Pair, scheduleOf } from './schedule';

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

/** The agents and fence requests that are under way, whose beginnings are not in the history. */
const activityIn = ({ machines }: World) =>
  Object.values(machines)
    .map(({ pacemaker }) => [
      pacemaker?.executor.running.flatMap(({ operation, callId }) => (operation === 'monitor' ? [] : callId)),
      pacemaker?.fencer?.runs.map(({ startedAt }) => `${startedAt}`),
    ])
    .join();

export async function recoveryFrom(baseline: Baseline, { chance, first }: Pair): Promise<Recovery> {
  const changes: Millis[] = [];
  const checkpoints: { atMs: Millis; checkpoint: Checkpoint }[] = [];
  let seen = { world: baseline.world, activity: '' };
  const instant = (run: Run) => {
    if (changes.length >= CHANGES_MAX) return;
    const { world, elapsedMs: atMs } = run;
    const activity = activityIn(world);
    const isChange =
      activity !== seen.activity || newEntries(seen.world, world).some(({ kind }) => !kind.startsWith('unit.'));
    seen = { world, activity };
    if (isChange) changes.push(atMs);
    const checkpoint = run.checkpoint();
    if (checkpoint) checkpoints.push({ atMs, checkpoint });
  };
  const run = new Run(baseline, { instant });
  await run.play(scheduleOf({ chance, first }));
  const settled = changes.length > 0 && changes.length < CHANGES_MAX ? [run.elapsedMs] : [];
  const moments = [...new Set([...changes.flatMap((from, at) => across(from, changes[at + 1] ?? from)), ...settled])];
  const kept = [...new Set(moments.flatMap((time) => checkpoints.findLast(({ atMs }) => atMs <= time) ?? []))];
  return {
    moments,
    passes: passesOf(moments),
    checkpointAt: (time) => kept.findLast(({ atMs }) => atMs <= time)?.checkpoint,
  };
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
