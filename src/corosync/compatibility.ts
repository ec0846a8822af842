/** What two daemons must have in common to understand each other's packets. */
import { entryOf } from '../kernel/records';
import { holdsAddress } from '../network/interfaces';
import type { Machine } from '../world/machine';
import type { World } from '../world/world';
import { multicastGroup } from './multicast';
import type { Daemon } from './nodes';
import { isLoopback } from './ring-addresses';

/** Whether two daemons use the same transport, port, cipher, hash and key on a link. */
export const areCompatible = (a: Daemon, b: Daemon, link: string): boolean => wireOf(a, link) === wireOf(b, link);

function wireOf({ corosync: { settings, key } }: Daemon, link: string): string {
  const { transport, crypto, totem } = settings;
  const own = entryOf(totem.interfaces, link);
  const carrier = transport === 'udp' ? multicastGroup(settings) : own?.transport;
  return `${transport}/${carrier}/${own?.port}/${crypto.cipher}/${crypto.hash}/${key}`;
}

/** knet binds to any address without complaint, but nothing leaves from one that the machine lacks. */
export const canSendFrom = (world: World, { name }: Daemon, address: string): boolean =>
  !isLoopback(address) && holdsAddress(world, entryOf(world.machines, name) as Machine, address);
