/** The outages that a passed test tells of. No verdict rests on them. */

import { downtimeSince } from '../../../analysis/judge/downtime';
import { scriptOf } from '../../../analysis/judge/scripts';
import { watch } from '../../../analysis/judge/watch';
import type { Baseline } from '../../../analysis/stress/baseline';
import type { LabPromise } from '../../format/model';
import { longestOutage } from './claims';
import type { Copy } from './copy';
import { servicesNamed } from './services';

export interface TrialOutages {
  /** The longest of the promised services. Null if no client could tell. */
  readonly outageSeconds?: number | null;
  /** Of all services, whether promised or not. */
  readonly downtimeMs?: number;
}

function hasScripts({ world, topology }: Baseline): boolean {
  const machines = Object.values(world.machines);
  return topology.services.some(({ primitives }) =>
    primitives.some((primitive) => machines.some((machine) => scriptOf(machine, primitive))),
  );
}

/** The judge takes a script's server to be back once it is started, so such a trial is watched again, as its replay is. */
export function outagesOf(promise: LabPromise, copy: Copy): TrialOutages {
  const { fork } = copy;
  const { baseline } = fork;
  const since = baseline.world.now;
  if (!hasScripts(baseline))
    return { outageSeconds: longestOutage(promise, fork), downtimeMs: downtimeSince(since, fork.observer.latest)?.ms };

  const [first, ...later] = copy.moments;
  const seen = later.reduce((before, world) => watch(world, before), watch(first));
  const promised = servicesNamed(baseline, promise.served).map(({ id }) => id);
  const services = seen.services.filter(({ service }) => promised.includes(service.id));
  const isUnknown = services.some((each) => each.isUnverified || each.outages.some(({ isUnresolved }) => isUnresolved));

  return {
    outageSeconds: isUnknown ? null : (downtimeSince(since, { ...seen, services })?.ms ?? 0) / 1000,
    downtimeMs: downtimeSince(since, seen)?.ms,
  };
}
