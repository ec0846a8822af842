/** Whether the answer to a packet finds its way back. It may take another network unless either end filters by reverse path. */
import { entryOf } from '../kernel/records';
import { traceRefused } from '../kernel/trace';
import type { Machine } from '../world/machine';
import type { World } from '../world/world';
import { hasCarrier, holdsAddress, interfacesOf } from './interfaces';
import { type Hop, routeTo } from './routes';
import { hasStrictPathFilter } from './sysctl';

const acceptsDetour = (world: World, machine: Machine, network: string | null): boolean =>
  interfacesOf(world, machine).some(
    (nic) => nic.network === network && !nic.port && hasCarrier(world, nic) && !hasStrictPathFilter(machine, nic.name),
  );

function leadsBack(world: World, receiver: Machine, { nic, gateway }: Hop, sender: Machine, sent: Hop): boolean {
  if (nic.port || !hasCarrier(world, nic)) return false;

  const isSameNetwork = nic.network === sent.nic.network;
  // Linux answers ARP for any of its addresses on any of its interfaces.
  if (gateway === null || holdsAddress(world, sender, gateway))
    return (
      isSameNetwork || (acceptsDetour(world, receiver, sent.nic.network) && acceptsDetour(world, sender, nic.network))
    );

  // Only the hypervisor forwards, and not from one of its networks to another.
  return isSameNetwork && entryOf(world.networks, nic.network ?? '')?.address?.split('/')[0] === gateway;
}

/** `sent` is the route by which the sender has reached its neighbour `receiver`. */
export function canReply(world: World, receiver: Machine, sender: Machine, sent: Hop): boolean {
  const { source } = sent;
  // A sender that has no address, or that is its own gateway, fails for that reason.
  if (source === '0.0.0.0' || receiver.name === sender.name) return true;
  if (holdsAddress(world, receiver, source))
    return traceRefused('address.duplicate', receiver.name, source, sender.name);

  const back = routeTo(world, receiver, source);
  if (back && leadsBack(world, receiver, back, sender, sent)) return true;
  return traceRefused('address.no-way-back', receiver.name, source, sender.name);
}
