import type { ServiceView } from '../../views/cluster-view';
import type { Millis } from '../../world/time';
import type { Downtime } from '../ports';

type Service = Pick<ServiceView, 'isDisabled' | 'outages' | 'downSince'> & { readonly problem: unknown };

/** The downtime between two moments. Null if no service has ever been up, so that there was nothing to interrupt. */
export function downtimeOf(all: readonly Service[], since: Millis, now: Millis): Downtime | null {
  const services = all.filter(({ isDisabled, problem, downSince }) => !isDisabled && (!problem || downSince !== null));
  if (services.length === 0) return null;
  const open = services.flatMap(({ downSince }) => (downSince === null ? [] : { from: downSince, to: now }));
  let [ms, counted] = [0, since];
  for (const { from, to } of [...services.flatMap(({ outages }) => outages), ...open].sort((a, b) => a.from - b.from)) {
    ms += Math.max(0, to - Math.max(from, counted));
    counted = Math.max(counted, to);
  }
  return { ms, isDown: open.length > 0 };
}
