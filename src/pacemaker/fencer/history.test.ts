import { beforeAll, expect, it } from 'vitest';
import type { FencingRecord } from '../../world/fencing';
import { confirmFencing } from './client';
import { forgetHistory, shareHistory, storeRecord } from './history';
import { Fencers, listed, MACHINES, prepareFencers } from './testfencers';

beforeAll(prepareFencers);

const record = (id: string, state: FencingRecord['state'], more: Partial<FencingRecord> = {}): FencingRecord => ({
  id,
  state,
  target: 'n3',
  action: 'reboot',
  origin: 'n9',
  client: 'admin',
  delegate: null,
  exitReason: null,
  completedAt: 0,
  ...more,
});

/** Builds a cluster whose nodes have these fencing histories, in node order. */
function remembering(...histories: FencingRecord[][]): Fencers {
  const test = new Fencers();
  for (const [at, history] of histories.entries())
    test.on(`node${at + 1}`, (_world, { pacemaker }) => {
      pacemaker.fencing = history;
    });
  return test;
}

const meet = (test: Fencers) => test.on('node1', (world) => shareHistory(world, 'node1'));
const states = (test: Fencers, name = 'node1') => test.history(name).map(({ id, state }) => `${id} ${state}`);

it('nodes that meet learn what the others know, and an end outweighs a pending entry', () => {
  const test = remembering(
    [record('a', 'pending'), record('b', 'success')],
    [record('a', 'success'), record('b', 'pending'), record('c', 'pending')],
  );
  meet(test);
  expect(MACHINES.map((name) => states(test, name))).toEqual(Array(3).fill(['a success', 'b success', 'c pending']));
});

it('a pending fencing has failed if its leader is there and no longer knows it', () => {
  const test = remembering([
    record('own', 'pending', { origin: 'n2' }),
    record('forwarded', 'pending', { leader: 'n2' }),
    record('elsewhere', 'pending', { origin: 'n2', leader: 'n9' }),
    record('done', 'success', { origin: 'n2' }),
  ]);
  meet(test.runUntil(50));
  expect(states(test)).toEqual(['own failed', 'forwarded failed', 'elsewhere pending', 'done success']);
  expect(test.results()[0]).toBe('failed at 50 by nobody: Cannot execute now');
});

it('a fencing under way, and one merged with it, stay pending when nodes meet', () => {
  const test = new Fencers({ devices: [listed('pdu')] })
    .request({ target: 'n2' })
    .request()
    .request({ client: 'other' });
  test.on('node1', (_world, machine) => storeRecord(machine, record('forgotten', 'pending', { origin: 'n1' })));
  meet(test.runUntil(100));
  expect(test.history('node2').map(({ state }) => state)).toEqual(['pending', 'pending', 'pending', 'failed']);
});

it('beyond 500 entries, the oldest that has ended is dropped', () => {
  const ended = Array.from({ length: 498 }, (_, at) => record(String(at), 'success'));
  const test = remembering([record('open', 'pending'), ...ended]);
  const oldestAfter = (id: string) => {
    test.on('node1', (_world, machine) => storeRecord(machine, record(id, 'failed')));
    return states(test).slice(0, 2);
  };
  expect(oldestAfter('500th')).toEqual(['open pending', '0 success']);
  expect(oldestAfter('501st')).toEqual(['open pending', '1 success']);
});

it.each([
  ['n3', ['open pending', 'other failed']],
  [null, ['open pending']],
])('a cleanup for %s leaves %j on every node', (target, left) => {
  const history = [record('done', 'success'), record('open', 'pending'), record('other', 'failed', { target: 'n2' })];
  const test = remembering(history, history);
  test.on('node1', (world) => forgetHistory(world, 'node1', target));
  expect([states(test), states(test, 'node2')]).toEqual([left, left]);
});

it("an administrator's confirmation counts on every node as a fencing", () => {
  const test = new Fencers();
  test.on('node1', (world, machine) => confirmFencing(world, machine, 'n3', 'admin'));
  expect(test.runUntil().notices).toEqual(MACHINES.map((name) => `3 ${name} success`));
  expect(test.journal()).toEqual([
    'notice: Received manual confirmation that n3 has been fenced',
    "notice: Operation 'off' targeting n3 by a human for admin@n1: OK (complete)",
  ]);
});
