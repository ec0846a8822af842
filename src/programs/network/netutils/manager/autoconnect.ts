import type { EventHandlers } from '../../../../kernel/events';
import { plain } from '../../../../kernel/plain';
import { entryOf } from '../../../../kernel/records';
import { portsOf } from '../../../../machine/masters';
import { hasCarrier } from '../../../../network/interfaces';
import type { Machine } from '../../../../world/machine';
import type { ManagerState, Nic } from '../../../../world/network';
import type { World } from '../../../../world/world';
import { activate, connectSoftwareDevices, deactivate } from './activate';
import { profileFor } from './service';

/** Connects the devices that have nothing active, unless the user has ended it there. */
export function connectIfWanted(world: World, machine: Machine, manager: ManagerState): void {
  connectSoftwareDevices(world, machine, manager);
  for (const nic of machine.network.nics) {
    if (entryOf(machine.network.activeConnections, nic.name) !== undefined || manager.blocked.includes(nic.name))
      continue;
    if (!nic.up || !hasCarrier(world, nic) || (nic.network === null && machine.kind === 'guest')) continue;
    const profile = profileFor(machine, nic);
    if (profile) activate(world, machine, manager, profile, nic);
  }
}

/** `nmcli connection down` blocks the profile and not the card, so another profile may take the card over. */
export function takeProfileDown(world: World, machine: Machine, manager: ManagerState, nic: Nic): void {
  const cards = [nic, ...portsOf(machine, nic.name)].filter(({ dummy }) => !dummy).map(({ name }) => name);
  const profiles = cards.flatMap((name) => entryOf(machine.network.activeConnections, name) ?? []);
  deactivate(world, machine, manager, nic);

  manager.blocked = manager.blocked.filter((name) => !cards.includes(name));
  manager.blockedProfiles = [...(manager.blockedProfiles ?? []), ...profiles];
  connectIfWanted(world, machine, manager);
}

/** A device without a carrier can't be connected at the daemon's start: it is when its cable is plugged in. */
export const carrierHandlers: EventHandlers = {
  'connectivity.changed'(world) {
    for (const { name, network } of Object.values(plain(world.machines))) {
      if (!network.manager?.networking) continue;
      if (network.nics.every((nic) => entryOf(network.activeConnections, nic.name) !== undefined)) continue;
      const machine = entryOf(world.machines, name);
      if (machine?.network.manager) connectIfWanted(world, machine, machine.network.manager);
    }
  },
};
