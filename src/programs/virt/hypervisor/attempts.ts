import { type Attempt, tracePassed, traceRefused } from '../../../kernel/trace';
import { hypervisorOf, startProblem } from '../../../machine/domain';
import { machineOf } from '../../../machine/units';
import { dialHost } from '../../../network/dial';
import type { Machine } from '../../../world/machine';
import type { World } from '../../../world/world';
import { domainByKey, isOn } from './domains';

function findGuest(world: World, key: string): Machine | undefined {
  const host = hypervisorOf(world)?.name ?? '';
  const guest = domainByKey(world, key);
  if (guest) tracePassed('guest', host);
  else traceRefused('guest.unknown', host, key);
  return guest;
}

export const startAttempt = (name: string): Attempt => ({
  kind: 'guest-start',
  target: name,
  repeat({ world }) {
    const host = hypervisorOf(world);
    const guest = findGuest(world, name);
    return !!host && !!guest && (isOn(guest) || startProblem(world, host, guest) === undefined);
  },
});

/** A connection to libvirtd, or for a migrating guest's memory. It need not begin on the machine where virsh runs. */
export const connectionAttempt = (from: string, host: string, port: number): Attempt => ({
  kind: 'libvirt',
  target: host,
  repeat: ({ world }) => dialHost({ world, machine: machineOf(world, from) }, host, port) !== undefined,
});

/** The hypervisor's part of a fence agent's action on a guest. */
export function obeysFenceAgent(world: World, key: string, action: string | undefined): boolean {
  const guest = findGuest(world, key);
  if (!guest) return false;

  const isStuck = guest.powerControl !== undefined && isOn(guest) && (action === 'off' || action === 'reboot');
  if (isStuck) return traceRefused('power.stuck', guest.name, guest.name);
  tracePassed('power', guest.name);
  return true;
}
