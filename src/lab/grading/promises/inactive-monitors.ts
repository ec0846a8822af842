import { primitiveId } from '../../../analysis/judge/roles';
import { entryOf } from '../../../kernel/records';
import { startDelayOf } from '../../../pacemaker/executor/start-delay';
import type { Translated } from '../../../text/translated';
import type { Machine } from '../../../world/machine';
import type { World } from '../../../world/world';
import type { DerivedFault, SingleKind } from './faults';
import { MESSAGES } from './messages';

/** The node stays up after these, so only a monitor can notice them. */
const FOUND_BY_MONITOR: readonly SingleKind[] = ['kill', 'uplink', 'storage-path'];

function delayedMonitors({ name, pacemaker }: Machine, withinSeconds: number): Translated[] {
  return (pacemaker?.executor.delayed ?? []).flatMap(({ resource, intervalMs, parameters }) => {
    const seconds = startDelayOf(parameters) / 1000;
    return intervalMs > 0 && seconds > withinSeconds
      ? MESSAGES.monitorDelayed(primitiveId(resource), name, seconds)
      : [];
  });
}

function unmonitoredBonds({ name, network: { nics } }: Machine, { injections }: DerivedFault): Translated[] {
  const pulled = injections.flatMap((fault) => (fault.kind === 'cable' ? fault.nic : []));
  const masters = nics.flatMap((nic) => (pulled.includes(nic.name) ? (nic.port?.master ?? []) : []));
  return nics
    .filter((nic) => masters.includes(nic.name) && nic.bond?.miimon === 0)
    .map((bond) => MESSAGES.bondUnmonitored(bond.name, name));
}

/** A sentence for each monitor that could not notice a fault in time. `before` is the world that the fault hit. */
export function inactiveMonitors(
  before: World,
  kind: SingleKind,
  fault: DerivedFault,
  withinSeconds: number,
): Translated[] {
  if (!FOUND_BY_MONITOR.includes(kind)) return [];
  return fault.machines
    .flatMap((name) => entryOf(before.machines, name) ?? [])
    .flatMap((machine) => [...unmonitoredBonds(machine, fault), ...delayedMonitors(machine, withinSeconds)]);
}
