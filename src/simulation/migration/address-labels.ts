import { profileOf } from '../../machine/distribution/profile';
import type { Machine } from '../../world/machine';
import type { Nic } from '../../world/network';
import type { World } from '../../world/world';
import { mapList, mapRecord, withFields } from './systems';

function withLabel(nic: Nic, ip: string): Nic {
  let number = 0;
  while (nic.addresses.some(({ label }) => label === `${nic.name}:${number}`)) number++;

  const addresses = mapList(nic.addresses, (own) =>
    own.address === ip && own.origin === 'manual' && !own.label ? { ...own, label: `${nic.name}:${number}` } : own,
  );
  return withFields(nic, { addresses });
}

function labelAddresses(machine: Machine): Machine {
  if (!machine.pacemaker || !profileOf(machine).pacemaker.allAgents) return machine;

  const ips = Object.values(machine.pacemaker.executor.history).flatMap(({ type, parameters }) =>
    type === 'IPaddr' ? (parameters?.ip ?? []) : [],
  );
  const nics = mapList(machine.network.nics, (nic) => ips.reduce(withLabel, nic));
  return withFields(machine, { network: withFields(machine.network, { nics }) });
}

/** Debian's IPaddr sees only addresses with a label, and used to add its own without one. */
export const addAddressLabels = (world: World): World =>
  withFields(world, { machines: mapRecord(world.machines, labelAddresses) });
