import { type Fault, faultProblem, faultSchema } from '../faults/fault';
import { injectFault, machinesOf } from '../faults/inject';
import { entryOf } from '../kernel/records';
import type { Runtime } from '../kernel/runtime';
import { processName } from '../machine/systemd/processes';
import { powerCordsOf } from '../network/rack';
import type { World } from '../world/world';
import { ClusterError, noSuchName } from './cluster-error';
import { statusOf } from './status';

/** Throws ClusterError. If the world refuses the fault, the error's `cause` is its reason as a transcript reports it. */
export function inject(runtime: Runtime, given: unknown): void {
  const mistake = faultProblem(given);
  if (mistake !== null) throw new ClusterError('invalid-input', mistake);

  // Parsing copies it, so the world keeps no object that the caller could change.
  const fault = faultSchema.parse(given);
  const cause = runtime.transact((world) => injectFault(world, fault));
  if (cause === null) return;

  for (const [kind, name, names] of namesIn(fault, runtime.world))
    if (name !== undefined && !names.includes(name))
      throw new ClusterError('unknown-name', noSuchName(kind, name, names), { cause });

  throw new ClusterError('not-possible', cause, { cause });
}

/** Each name that a fault gives, with those that it could have given. */
function* namesIn(fault: Fault, world: World): Generator<[kind: string, name: string | undefined, names: string[]]> {
  for (const name of machinesOf(fault)) yield ['machine', name, Object.keys(world.machines)];
  if ('network' in fault) yield ['network', fault.network, Object.keys(world.networks)];

  const machine = 'machine' in fault && entryOf(world.machines, fault.machine ?? '');
  if (!machine) return;

  if (fault.kind === 'cable') yield ['NIC', fault.nic, machine.network.nics.map(({ name }) => name)];
  if (fault.kind === 'cord') yield ['PDU', fault.pdu, powerCordsOf(world, machine.name).map(({ pdu }) => pdu)];

  if (fault.kind === 'process' && machine.power === 'running') {
    yield ['process', fault.name, [...new Set(Object.values(machine.processes).map(processName))]];
    yield ['resource', fault.resource, Object.keys(statusOf(world, {}).resources)];
  }
}
