import { connect } from '../../../network/reach';
import type { World } from '../../../world/world';

export const INTERVAL_SECONDS = 10;

/** Sends the datagram that says "I am dumping". `seen` is the world with the network that the sender has. */
export function sendMessage(world: World, from: string, address: string, port: number, seen = world): void {
  const arrival = connect(seen, from, address, port, 'udp');
  const receiver = arrival.kind === 'connected' && world.machines[arrival.machine];
  if (!receiver) return;
  receiver.kdump ??= {};
  receiver.kdump.heard = { ...receiver.kdump.heard, [arrival.source]: world.now };
}
