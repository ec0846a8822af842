import { appliesTo } from '../../analysis/health/trials';
import type { World } from '../../world/world';

/** For how many simulated ms a result that was computed ahead may be used. */
export const AHEAD_MS_MAX = 10 * 60_000;

/** Whether a cluster has only idled or been looked at, and its student has neither answered nor reached anything. */
export const isSameCluster = (earlier: World, later: World): boolean =>
  earlier.lab === later.lab && appliesTo(earlier, later);
