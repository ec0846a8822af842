import { expect, test } from 'vitest';
import type { World } from '../world/world';
import { stateKey } from './state-key';

function keyWith(sender: { isStreaming: boolean; flushed: number }): number {
  const processes = { 900: { daemon: { replication: { senders: [{ name: 'node2', ...sender }] } } } };
  const node1 = { power: 'running', jobs: [], network: { nics: [], sockets: [] }, processes };
  const world = { now: 0, queue: [], faults: [], machines: { node1 } } as unknown as World;
  return stateKey(world, { dead: [], facts: [] });
}

test('whether a standby streams makes another state, but its position does not', () => {
  const streaming = keyWith({ isStreaming: true, flushed: 1 });
  expect(keyWith({ isStreaming: false, flushed: 1 })).not.toBe(streaming);
  expect(keyWith({ isStreaming: true, flushed: 2 })).toBe(streaming);
});
