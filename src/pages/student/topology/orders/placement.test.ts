import { expect, test } from 'vitest';
import type { OrdersView } from '../../../../views/orders/order-view';
import { orderMessages } from './messages';
import { batchesOn } from './placement';
import { rowsOf } from './rows';
import { copyOn, idsOf, numbered, ordersView } from './testing';

/** For each copy, its batches with their orders' numbers. */
const drawn = (view: OrdersView, faultAt?: number) =>
  view.copies.map((copy) =>
    batchesOn(view, rowsOf(view, orderMessages.en), copy, faultAt).flatMap(({ kind, isElsewhere, orders }) =>
      orders.length > 0 ? `${isElsewhere ? 'holes' : kind} ${orders.map(({ number }) => number)}` : [],
    ),
  );

const using = (machine: string, cached: readonly string[] = []) => ({ machine, cached });

test('a lost order is a hole in the copy that is in use', () => {
  const safe = numbered(1, 2);
  const lost = numbered(3, 3, { state: 'lost' });
  const copies = [copyOn('node1', safe), copyOn('node2', safe, { users: [using('node2')] })];

  expect(drawn(ordersView([...safe, ...lost], copies))).toEqual([['common 1,2'], ['common 1,2', 'lost 3']]);
});

test('orders that only a dead machine has stay on its disk, and leave holes in the survivor', () => {
  const safe = numbered(1, 2);
  const all = [...safe, ...numbered(3, 4, { state: 'unknown' })];
  const copies = [copyOn('node1', [], { unreadable: 'off', dormant: idsOf(all) }), copyOn('node2', safe)];

  expect(drawn(ordersView(all, copies))).toEqual([['dormant 1,2,3,4'], ['common 1,2', 'holes 3,4']]);
});

test('a lost order is drawn once, although its writer still caches it', () => {
  const safe = numbered(2, 2, { server: 'node2' });
  const lost = numbered(1, 1, { state: 'lost' });
  const disk = copyOn('host', safe, { kind: 'shared', users: [using('node1', idsOf(lost)), using('node2')] });

  expect(drawn(ordersView([...lost, ...safe], [disk]))).toEqual([['common 2', 'lost 1']]);
});

test('an overwritten order is drawn once, but two writers keep their orders of one number', () => {
  const written = numbered(3, 4);
  const cached = numbered(4, 4, { server: 'node2' });
  const drawnWith = (...users: ReturnType<typeof using>[]) =>
    drawn(ordersView([...written, ...cached], [copyOn('host', written, { kind: 'shared', users })]));

  expect(drawnWith(using('node2', idsOf(cached)))).toEqual([['common 3', 'cached 4']]);
  expect(drawnWith(using('node2', idsOf(cached)), using('node1'))).toEqual([['common 3,4', 'cached 4']]);
});

test('orders that were lost before the latest fault are not drawn as its cost', () => {
  const lostAt = (time: number, number: number) =>
    numbered(number, number, { state: 'lost', loss: { time, how: 'discarded', machine: 'node1' } });
  const safe = numbered(1, 1);
  const view = ordersView([...safe, ...lostAt(1_000, 2), ...lostAt(9_000, 3)], [copyOn('node1', safe)]);

  expect(drawn(view, 500)).toEqual([['common 1', 'lost 2,3']]);
  expect(drawn(view, 5_000)).toEqual([['common 1', 'lost 3']]);
  expect(drawn(view, 10_000)).toEqual([['common 1']]);
});
