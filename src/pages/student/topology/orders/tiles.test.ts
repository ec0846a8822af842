import { expect, test } from 'vitest';
import type { OrderView } from '../../../../views/orders/order-view';
import type { Batch } from './rows';
import { numbered } from './testing';
import { tileLabel, tilesOf } from './tiles';

const DISK = { width: 140, height: 100 };

const batchOf = (kind: Batch['kind'], orders: OrderView[]): Batch => ({ key: kind, kind, caption: '', orders });

test('a few orders each get a tile', () => {
  expect(tilesOf([batchOf('common', numbered(1, 7))], [], DISK)).toMatchObject([{ piled: 0, latest: numbered(1, 7) }]);
});

test.each([0, 90, 300, 2000])('thousands of orders are all accounted for in %i px', (width) => {
  const [tiles] = tilesOf([batchOf('common', numbered(1, 5000))], [], { width, height: 25 });
  expect(tiles?.latest.length).toBeLessThanOrEqual(width / 40);
  expect(tiles?.latest).toEqual(numbered((tiles?.piled ?? 0) + 1, 5000));
});

test('the common past is piled up before what only one copy has', () => {
  const batches = [batchOf('common', numbered(1001, 1020)), batchOf('apart', numbered(1021, 1029))];
  expect(tilesOf(batches, [], DISK).map(({ piled }) => piled)).toEqual([18, 0]);
});

test('orders with one number are told apart by their items', () => {
  const orders = [...numbered(1, 2, { item: 'piano' }), ...numbered(2, 2, { item: 'tent' })];
  expect(orders.map((order) => tileLabel(order, orders))).toEqual(['1', '2: piano', '2: tent']);
});

test('lost orders with long items are each drawn', () => {
  const lost = numbered(1002, 1003, { item: '1 sofa for Kim, paid by card', state: 'lost' });
  const all = [...lost, ...numbered(1002, 1002, { server: 'node2' })];
  expect(tilesOf([batchOf('lost', lost)], all, { width: 156, height: 26 })).toMatchObject([{ piled: 0 }]);
});
