/** Plays faults with time between them. Lists of faults that begin alike share that beginning. */
import type { Baseline } from '../analysis/stress/baseline';
import { weakMemoize } from '../kernel/memoize';
import { isOutage } from './harm';
import { openingOf } from './opening';
import { type Checkpoint, type Outcome, Run } from './run';
import type { SearchFault, Step } from './schedule';

const outcomesOf = weakMemoize((_: Baseline) => new Map<string, Outcome>());
/** The cluster once it has settled after a single fault. */
const checkpointsOf = weakMemoize((_: Baseline) => new Map<string, Checkpoint>());

/** Takes note of a run that has played one fault without merging, so that it needn't be played again. */
export function rememberAlone(baseline: Baseline, fault: SearchFault, run: Run, outcome: Outcome | null): void {
  // Any other harm may have ended the run early.
  if (!outcome || outcome.isUnfinished || !outcome.harms.every(isOutage)) return;

  const key = JSON.stringify([fault]);
  const checkpoint = run.checkpoint();
  outcomesOf(baseline).set(key, outcome);
  if (checkpoint) checkpointsOf(baseline).set(key, checkpoint);
}

/** How it ends if the cluster has settled before each fault. */
export async function spacedOut(baseline: Baseline, faults: readonly SearchFault[]): Promise<Outcome> {
  const key = JSON.stringify(faults);
  const outcome = outcomesOf(baseline).get(key) ?? (await play(baseline, faults));
  outcomesOf(baseline).set(key, outcome);
  return outcome;
}

async function play(baseline: Baseline, faults: readonly SearchFault[]): Promise<Outcome> {
  const first = faults.slice(0, 1);
  let outcome: Outcome = faults.length > 1 ? await spacedOut(baseline, first) : { harms: [], quorate: [] };
  const settled = checkpointsOf(baseline).get(JSON.stringify(first));
  const steps: Step[] = settled ? first.map((action) => ({ atMs: 0, action })) : [];

  const run = new Run(baseline, {}, settled ?? (await openingOf(baseline)));
  for (const action of faults.slice(steps.length)) {
    steps.push({ atMs: run.elapsedMs, action });
    const played = await run.play({ steps }, true);
    if (faults.length === 1) rememberAlone(baseline, action, run, played);
    outcome = played ?? outcome;
  }
  return outcome;
}
