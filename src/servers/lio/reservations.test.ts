// The expectations come from the reservation types of SPC-3, sg_persist(8) and the recordings `host`.
import { beforeEach, expect, test } from 'vitest';
import { makeDirectory } from '../../machine/files';
import { loneMachine } from '../../machine/testing';
import type { Backstore } from '../../world/lio';
import { savedReservations } from './aptpl';
import { createBackstore } from './backstores';
import { conflicts, type ReserveOut, reserveOut } from './reservations';
import { configDirectory } from './state';

const { world, machine } = loneMachine();
makeDirectory(machine, `${configDirectory(machine)}/pr`, { time: 0, parents: true });
let backstore: Backstore;

const pathOf = (initiator: string) => ({ initiator, isid: '1', target: 'store', tag: 1 });

/** An initiator's name is also its key. */
function send(initiator: string, action: ReserveOut['action'], fields: Partial<ReserveOut> = {}) {
  const command = { action, key: initiator, actionKey: '0', type: 5, persistent: false, ...fields };
  return reserveOut({ world, machine, backstore }, pathOf(initiator), command) ?? 'good';
}

/** The keys, with the type of the reservation after the holder's. */
function keys({ registrations, type } = backstore.reservations): string {
  expect(type !== undefined).toBe(registrations.some(({ holder }) => holder));
  return registrations.map(({ key, holder }) => (holder ? `${key}:${type}` : key)).join(' ');
}

beforeEach(() => {
  delete machine.lio;
  backstore = createBackstore(world, machine, { plugin: 'ramdisk', name: 'disk' });
  for (const key of ['a', 'b']) send(key, 'register', { key: '0', actionKey: key });
});

test.each([
  [0, 'rw', 'rw', 'rw'],
  [1, 'rw', 'r-', 'r-'],
  [3, 'rw', '--', '--'],
  [5, 'rw', 'rw', 'r-'],
  [6, 'rw', 'rw', '--'],
  [7, 'rw', 'rw', 'r-'],
  [8, 'rw', 'rw', '--'],
])('type %i leaves the holder %s, a registrant %s and a stranger %s', (type, ...expected) => {
  if (type) send('a', 'reserve', { type });
  const accessOf = (initiator: string) =>
    (['read', 'write'] as const)
      .map((access) => (conflicts(backstore.reservations, pathOf(initiator), access) ? '-' : access[0]))
      .join('');
  expect(['a', 'b', 'c'].map(accessOf)).toEqual(expected);
});

test.each([{ isid: '2' }, { target: 'other' }, { tag: 2 }])("a key doesn't serve the path with %j", (other) => {
  send('a', 'reserve');
  expect(conflicts(backstore.reservations, { ...pathOf('a'), ...other }, 'write')).toBe(true);
});

test.each<[held: number, sender: string, ReserveOut['action'], Partial<ReserveOut>, answer: string, keys: string]>([
  [0, 'a', 'register', { actionKey: 'f' }, 'good', 'f b'],
  [0, 'a', 'register', { key: '0', actionKey: 'f' }, 'conflict', 'a b'],
  [0, 'c', 'register', { actionKey: 'f' }, 'conflict', 'a b'],
  [0, 'c', 'register', { key: '0' }, 'good', 'a b'],
  [5, 'a', 'register-ignore', { key: '0', actionKey: 'f' }, 'good', 'f:5 b'],
  [5, 'a', 'register', {}, 'good', 'b'],
  [5, 'b', 'register', {}, 'good', 'a:5'],
  [7, 'a', 'register', {}, 'good', 'b:7'],
  [0, 'b', 'reserve', {}, 'good', 'a b:5'],
  [0, 'b', 'reserve', { key: 'a' }, 'conflict', 'a b'],
  [0, 'b', 'reserve', { type: 2 }, 'illegal', 'a b'],
  [0, 'c', 'reserve', {}, 'not-ready', 'a b'],
  [5, 'a', 'reserve', {}, 'good', 'a:5 b'],
  [5, 'a', 'reserve', { type: 1 }, 'conflict', 'a:5 b'],
  [5, 'b', 'reserve', {}, 'conflict', 'a:5 b'],
  [7, 'b', 'reserve', { type: 7 }, 'good', 'a:7 b'],
  [5, 'a', 'release', {}, 'good', 'a b'],
  [5, 'a', 'release', { type: 1 }, 'conflict', 'a:5 b'],
  [5, 'b', 'release', {}, 'good', 'a:5 b'],
  [7, 'b', 'release', { type: 7 }, 'good', 'a b'],
  [5, 'b', 'clear', {}, 'good', ''],
  [5, 'c', 'clear', {}, 'conflict', 'a:5 b'],
  [5, 'a', 'preempt', { actionKey: 'b', type: 1 }, 'good', 'a:5'],
  [5, 'b', 'preempt-abort', { actionKey: 'a', type: 1 }, 'good', 'b:1'],
  [5, 'a', 'preempt', { actionKey: 'a', type: 1 }, 'good', 'a:1 b'],
  [0, 'a', 'preempt', { actionKey: 'b' }, 'good', 'a'],
  [0, 'c', 'preempt', { actionKey: 'a' }, 'conflict', 'a b'],
  [5, 'b', 'preempt', { actionKey: 'f' }, 'conflict', 'a:5 b'],
  [5, 'b', 'preempt', {}, 'illegal', 'a:5 b'],
  [7, 'b', 'preempt', {}, 'good', 'b:5'],
  [7, 'b', 'preempt', { actionKey: 'a' }, 'good', 'b:7'],
])('while a holds type %i, %s sends %s %j: %s', (type, sender, action, fields, answer, left) => {
  if (type) send('a', 'reserve', { type });
  expect([send(sender, action, fields), keys()]).toEqual([answer, left]);
});

test.each<[ReserveOut['action'], number]>([
  ['register', 3],
  ['preempt', 3],
  ['clear', 3],
  ['reserve', 2],
  ['release', 2],
])('after two registrations and %s, the generation is %i', (action, generation) => {
  send('a', action, { actionKey: 'b' });
  expect(backstore.reservations.generation).toBe(generation);
});

test('the latest registration decides whether the keys survive a power loss', () => {
  const saved = () => keys(savedReservations(machine, backstore.serial));
  send('a', 'register', { actionKey: 'a', persistent: true });
  send('a', 'reserve');
  expect(saved()).toBe('a:5 b');

  send('b', 'preempt', { actionKey: 'a' });
  expect(saved()).toBe('b:5');
  expect(backstore.reservations.preempted).toEqual([pathOf('a')]);

  send('b', 'register', { actionKey: 'b' });
  expect(saved()).toBe('');

  backstore.attributes.force_pr_aptpl = '1';
  send('a', 'register-ignore', { actionKey: 'a' });
  expect(saved()).toBe('b:5 a');
  expect(backstore.reservations.preempted).toEqual([]);
});
