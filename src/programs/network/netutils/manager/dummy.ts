import { randomHex } from '../../../../kernel/random';
import { newNic } from '../../../../machine/domain';
import type { Machine } from '../../../../world/machine';
import type { ManagerState } from '../../../../world/network';
import type { World } from '../../../../world/world';
import { activate } from './activate';
import { isTrue, type Profile, profilesOf, settingOf } from './profile';

const deviceName = (profile: Profile) => settingOf(profile, 'connection', 'interface-name') ?? 'lo';

/** Makes the device of a dummy profile, which exists only while that is active.  */
export function makeDummy(world: World, { network }: Machine, profile: Profile): void {
  const name = deviceName(profile);
  if (name === 'lo' || network.nics.some((nic) => nic.name === name)) return;
  network.nics.push({
    ...newNic(name, { mac: `02${randomHex(world, 10).replace(/../g, ':$&')}`, network: null }),
    dummy: true,
  });
}

export function connectDummies(world: World, machine: Machine, manager: ManagerState): void {
  for (const profile of profilesOf(machine).filter(({ type }) => type === 'dummy')) {
    if (!isTrue(settingOf(profile, 'connection', 'autoconnect'), true) || manager.blocked.includes(deviceName(profile)))
      continue;
    makeDummy(world, machine, profile);
    const nic = machine.network.nics.find(({ name, dummy }) => dummy && name === deviceName(profile));
    if (nic && !machine.network.activeConnections[nic.name]) activate(world, machine, manager, profile, nic);
  }
}
