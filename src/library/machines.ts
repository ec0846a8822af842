import { entryOf } from '../kernel/records';
import type { Machine } from '../world/machine';
import type { World } from '../world/world';
import { ClusterError, noSuchName } from './cluster-error';

/** Throws ClusterError. */
export function machineNamed({ machines }: World, name: string): Machine {
  const machine = entryOf(machines, name);
  if (!machine) throw new ClusterError('unknown-name', noSuchName('machine', name, Object.keys(machines)));
  return machine;
}

export const notRunning = ({ name, power }: Machine): string => `${name} is not running: it is ${power}`;
