import { expect, test } from 'vitest';
import type { OrdersView } from '../../../../views/orders/order-view';
import { orderMessages } from './messages';
import { rangesOf } from './order-text';
import { rowsOf } from './rows';
import { copyOn, idsOf, numbered, ordersView } from './testing';

const past = numbered(1, 9);
const left = numbered(10, 14, { state: 'at-risk' }, 2);
const right = numbered(11, 13, { state: 'at-risk', server: 'node2' }, 2);
const all = [...past, ...left, ...right];

const lines = (view: OrdersView) =>
  rowsOf(view, orderMessages.en).map(({ name, unreadable, batches }) =>
    [name, unreadable, ...batches.map(({ caption, orders }) => `${caption} [${rangesOf(orders)}]`)]
      .filter(Boolean)
      .join(' | '),
  );

test('split copies show their common past, and what discarding each would lose', () => {
  const copies = [copyOn('node1', [...past, ...left]), copyOn('node2', [...past, ...right])];
  expect(lines(ordersView(all, copies))).toEqual([
    'node1 | On both: 9 [1–9] | Only here: 3 · lost if discarded [10,12,14]',
    'node2 | On both: 9 [1–9] | Only here: 2 · lost if discarded [11,13]',
  ]);
});

test('nothing is "only here" while a disk cannot be read', () => {
  const orders = [...past, ...left];
  const copies = [copyOn('node1', orders), copyOn('node2', past), copyOn('node3', [], { unreadable: 'off' })];
  expect(lines(ordersView([...orders, ...numbered(15, 16, { state: 'unknown' })], copies))).toEqual([
    'node1 | On both: 9 [1–9] | Not on node2: 3 [10,12,14]',
    'node2 | On both: 9 [1–9]',
    'node3 | The data can’t be read while the machine is not running',
    'Unknown | May be on a disk that cannot be read [15–16]',
  ]);
});

test('a machine that is off keeps what was on its disk', () => {
  const copies = [copyOn('node1', all), copyOn('node2', [], { unreadable: 'off', dormant: idsOf(past) })];
  expect(lines(ordersView(all, copies))[1]).toBe('node2 | On this disk, whose machine is not running: 9 [1–9]');
});

test('two writers have their caches above the shared disk, and what they overwrote below it', () => {
  const users = [
    { machine: 'node1', cached: idsOf(left) },
    { machine: 'node2', cached: idsOf(right) },
  ];
  const lost = numbered(15, 16, { state: 'lost', loss: { time: 0, how: 'overwritten', machine: 'node1' } });
  expect(lines(ordersView([...all, ...lost], [copyOn('san', past, { kind: 'shared', users })]))).toEqual([
    'Memory | Cached on node1: 3 [10,12,14] | Cached on node2: 2 [11,13]',
    'Shared | On this disk: 9 · mounted on node1, node2 [1–9]',
    'Lost | Overwritten by node1 [15–16]',
  ]);
});

test('the caches over a damaged disk are not called empty', () => {
  const users = ['node1', 'node2'].map((machine) => ({ machine, cached: [] }));
  const [memory] = lines(ordersView([], [copyOn('san', [], { kind: 'shared', unreadable: 'damaged', users })]));
  expect(memory).toBe('Memory | node1 has it mounted [] | node2 has it mounted []');
});

test('an order whose deletion has not reached the disks is counted as at risk in their rows', () => {
  const orders = [...past, ...numbered(10, 10, { state: 'at-risk' })];
  const [first] = lines(ordersView(orders, [copyOn('node1', orders), copyOn('node2', orders)]));
  expect(first).toBe('node1 | On both: 10 · 1 of them at risk [1–10]');
});
