import type { Machine } from '../world/machine';
import type { GuestPort } from '../world/network';

/** The guest on a node that has an address. Its packets arrive at the node, but pass the node's firewall and sockets by. */
export function guestAt(machine: Machine | undefined, address: string): GuestPort | undefined {
  return machine?.network.guests?.find((guest) => guest.address === address);
}
