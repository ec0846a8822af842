import { expect, it } from 'vitest';
import { untilArpExpires } from './arp-expiry';
import { addFault, type LinkFaultRequest } from './faults';
import { threeNodes } from './testworld';

/** The time left for node1's entry of node2, some time after a fault. */
function timeLeft(fault: LinkFaultRequest, elapsedMs: number): number {
  const world = threeNodes();
  addFault(world, fault);
  world.now += elapsedMs;
  return untilArpExpires(world, 'node1', '192.168.90.120');
}

it("counts down from the moment that the neighbour's packets stop arriving", () => {
  const cut = { from: 'node2', to: 'node1', bothWays: false };
  expect([timeLeft(cut, 10_000), timeLeft(cut, 60_000)]).toEqual([17_000, 0]);
});

it.each<[string, LinkFaultRequest]>([
  ['only outgoing packets are lost', { from: 'node1', to: 'node2', bothWays: false }],
  ['another node is cut off', { from: 'node3' }],
  ['the link flaps', { flaps: { downMs: 1000, upMs: 1000 } }],
  ['the link is slow', { verdict: 'delay', delayMs: 50 }],
])('keeps the entry if %s', (_, fault) => {
  expect(timeLeft(fault, 60_000)).toBe(Infinity);
});
