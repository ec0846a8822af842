import { hasMains } from '../network/rack';
import type { World } from '../world/world';
import { powerOff, powerOn } from './power';

/**
 * Switches a PDU outlet. The connected server loses power when its last outlet is off, and boots when power returns.
 */
export function switchOutlet(world: World, address: string, number: number, on: boolean): void {
  const outlet = world.rack?.pdus.find((pdu) => pdu.address === address)?.outlets[number - 1];
  if (!outlet) return;
  const wasFed = hasMains(world, outlet.machine);
  outlet.on = on;
  if (hasMains(world, outlet.machine) === wasFed) return;
  if (on) powerOn(world, outlet.machine);
  else powerOff(world, outlet.machine);
}

/** Pulls all power cords of a server in the rack, or plugs them in again. Without them its BMC is dead too. */
export function setPowerCords({ rack }: World, machine: string, plugged: boolean): void {
  if (!rack) return;
  rack.unpowered = [...rack.unpowered.filter((name) => name !== machine), ...(plugged ? [] : [machine])];
}
