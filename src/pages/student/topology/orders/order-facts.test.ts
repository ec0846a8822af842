import { expect, test } from 'vitest';
import { factsOf } from './order-facts';
import { copyOn, numbered, ordersView } from './testing';

test('the time an order was sent is not given as that of its confirmation', () => {
  const orders = numbered(1, 1, { time: 202_000 });
  const view = ordersView(orders, [copyOn('node1', orders)]);

  expect(orders.flatMap((order) => factsOf(view, order, 0, 'en')).slice(0, 2)).toEqual([
    { name: 'Confirmed by', text: 'node1' },
    { name: 'Sent at', text: '00:03:22' },
  ]);
});

test('an order that was only found to be gone names no machine, and no time of its loss', () => {
  const orders = numbered(1, 1, { state: 'lost', loss: { how: 'removed', machine: 'node4', time: 370_000 } });
  const facts = orders.flatMap((order) => factsOf(ordersView(orders, []), order, 0, 'en'));

  expect(facts.slice(-2)).toEqual([
    { name: 'Lost', text: 'first noticed, 00:06:10' },
    { name: 'Cause', text: 'unknown' },
  ]);
});

test('a discard whose cause was not seen has only the time at which it was noticed', () => {
  const orders = numbered(1, 1, { state: 'lost', loss: { how: 'discarded', machine: 'node2', time: 370_000 } });

  expect(orders.flatMap((order) => factsOf(ordersView(orders, []), order, 0, 'en'))).toContainEqual({
    name: 'Lost',
    text: 'Discarded with node2’s copy, first noticed, 00:06:10',
  });
});
