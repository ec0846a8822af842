/** Before its first fault, every run connects its clients and lets the cluster idle. That is played only once. */
import type { Baseline } from '../analysis/stress/baseline';
import { weakMemoizeBy } from '../kernel/memoize';
import type { Chance } from './chance';
import { type Checkpoint, Run } from './run';

const STEP_MS = 2000;

const checkpointAfter = weakMemoizeBy(idle, (steps) => String(steps));

async function idle(baseline: Baseline, steps: number): Promise<Checkpoint | undefined> {
  const earlier = steps > 0 ? await checkpointAfter(baseline, steps - 1) : undefined;
  if (steps > 0 && !earlier) return undefined;
  return (await new Run(baseline, {}, earlier).idle(steps * STEP_MS)) ?? earlier;
}

/** The latest checkpoint before the first fault. Undefined if a run has to start from the baseline. */
export const openingOf = (baseline: Baseline, chance?: Chance): Promise<Checkpoint | undefined> =>
  checkpointAfter(baseline, Math.floor((chance?.leadMs ?? 0) / STEP_MS));
