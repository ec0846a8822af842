import { describe, expect, test } from 'vitest';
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

describe('merging', () => {
  interface State {
    readonly node?: object;
    readonly world?: object;
    readonly context?: object;
  }

  function keyOf({ node, world, context }: State): number {
    const idle = { power: 'running', jobs: [], network: { nics: [], sockets: [] }, processes: {} };
    const whole = { now: 0, queue: [], faults: [], machines: { a: idle, b: { ...idle, ...node } }, ...world };
    return stateKey(whole as unknown as World, { dead: [], facts: [], ...context });
  }

  const timer = (time: number, { now = 0, type = 'corosync.token', machine = 'a' } = {}) => ({
    world: { now, queue: [{ type, machine, time, payload: { machine } }] },
  });
  const cut = (...peers: string[]) => ({ world: { faults: peers.map((to) => ({ network: 'lan', from: 'a', to })) } });
  const quorum = (quorate: boolean) => ({ node: { corosync: { quorum: { quorate } } } });
  const replica = (disk: string) => ({ node: { drbd: { r0: { peer: { disk } } } } });
  const dead = { context: { dead: ['b'] } };

  test.each<[string, State, State]>([
    ['power', {}, { node: { power: 'off' } }],
    ['power control', {}, { node: { powerControl: 'fails' } }],
    [
      "a frozen node's power control",
      { node: { power: 'paused' } },
      { node: { power: 'paused', powerControl: 'fails' } },
    ],
    ['quorum', quorum(true), quorum(false)],
    ["a replica's data", replica('UpToDate'), replica('Outdated')],
    ['an open port', {}, { node: { network: { nics: [], sockets: [{ port: 80 }] } } }],
    ['which link is cut', cut('b'), cut('c')],
    ['a link between survivors', dead, { ...dead, ...cut('c') }],
    ['when a timer is due', timer(10_000), timer(20_000)],
    ['whose timer it is', timer(10_000), timer(10_000, { machine: 'b' })],
    ['which node stays off', {}, dead],
    ['when the next step is due', { context: { due: 10_000 } }, { context: { due: 20_000 } }],
    ['what the run knows', {}, { context: { facts: ['killed'] } }],
  ])('keeps states apart that differ in %s', (_, one, other) => {
    expect(keyOf(one)).not.toBe(keyOf(other));
  });

  test.each<[string, State, State]>([
    ['the clock', timer(10_000), timer(70_000, { now: 60_000 })],
    ['the rest of a short wait', timer(1000), timer(4000)],
    ['the next monitor', {}, timer(1000, { type: 'pacemaker.recurring' })],
    ['the order of the faults', cut('b', 'c'), cut('c', 'b')],
    ['a link to a node that stays off', dead, { ...dead, ...cut('b') }],
  ])('ignores %s', (_, one, other) => {
    expect(keyOf(one)).toBe(keyOf(other));
  });
});
