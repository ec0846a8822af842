/**
 * What a trial has shown about a recovery. Promises, the stress test, the search and the trial `weaknesses` choose their own
 * faults and wording, and all take this from here.
 */
import type { Millis } from '../../world/time';
import type { ServiceState } from '../judge/observe';
import type { Service } from '../judge/services';
import type { Wait } from './waits';
import { RECOVERY_MS, type RecoveryWatch } from './watch';

/** What the clients of a trial have seen. */
export interface TrialRecord {
  /** The services that are meant to work. */
  readonly expected: readonly Service[];
  /** Undefined if the service is no longer offered. */
  readonly stateOf: (service: Service) => ServiceState | undefined;
  readonly watch: RecoveryWatch;
  /** A promise's own limit for each outage that begins after a time. Others get the usual time from the latest fault. */
  readonly limit?: { readonly ms: Millis; readonly since: Millis };
}

export interface LongOutage {
  readonly service: Service;
  readonly ms: Millis;
  /** The longest wait that a setting explains. */
  readonly delay?: Wait;
}

export interface Assessment {
  /** The services that don't work now. */
  readonly down: readonly Service[];
  /** The outages that were too long, whether or not they are over. */
  readonly overdue: readonly LongOutage[];
  readonly longestOutageMs: Millis;
  /** What the cluster is still waiting for, so that a good outcome isn't final. */
  readonly pending?: Wait;
}

/** Whether a service works for its clients, and all of it runs. */
export const isWell = (state: ServiceState | undefined): boolean => state?.isUp === true && state.missing === null;

export function assessTrial(trial: TrialRecord): Assessment {
  const { expected, stateOf, watch, limit } = trial;
  const allowedMs = limit?.ms ?? RECOVERY_MS;
  const outages = expected.map((service) => ({ service, ms: longestOutage(service, trial) }));

  return {
    down: expected.filter((service) => !isWell(stateOf(service))),
    overdue: outages.filter(({ ms }) => ms > allowedMs).map((outage) => ({ ...outage, delay: watch.longestDelay })),
    longestOutageMs: Math.max(0, ...outages.map(({ ms }) => ms)),
    pending: watch.isOutOfTime ? watch.pending : watch.delay,
  };
}

function longestOutage(service: Service, { stateOf, watch, limit }: TrialRecord): Millis {
  const { now } = watch.world;
  const { outages = [], downSince = null } = stateOf(service) ?? {};
  const spans = [...outages, { from: downSince ?? now, to: now }];

  // An outage may rightly last until the step that ends its fault, so it is counted again from each step.
  const lengths = limit
    ? spans.filter(({ from }) => from >= limit.since).map(({ from, to }) => to - from)
    : spans.map(({ from, to }) => to - Math.max(from, watch.since));
  return Math.max(0, ...lengths);
}
