import { expect, test } from 'vitest';
import type { OrderView } from '../../../../views/orders/order-view';
import { placeOnFloor, withoutOverwritten } from './placement';
import type { Batch } from './rows';
import { numbered } from './testing';

const FLOOR = { left: 0, top: 100, width: 360, height: 26 };
const DISKS = [
  { machine: 'node1', box: { left: 0, top: 0, width: 150, height: 100 } },
  { machine: 'node2', box: { left: 210, top: 0, width: 150, height: 100 } },
];

const batchOf = (kind: Batch['kind'], orders: OrderView[]): Batch => ({ key: kind, kind, caption: '', orders });

test('a lost order lies below the disk that had it, if that is known', () => {
  const boxOf = (part: Partial<OrderView>) =>
    placeOnFloor([batchOf('lost', numbered(4, 4, part))], DISKS, FLOOR)[0]?.box;

  expect(boxOf({ loss: { time: 0, how: 'removed', machine: 'node2' } })).toEqual({ ...FLOOR, left: 210, width: 150 });
  expect(boxOf({})).toEqual(FLOOR);
});

test('an overwritten order is drawn once, but two writers keep their orders of one number', () => {
  const written = batchOf('common', numbered(3, 4));
  const cached = batchOf('cached', numbered(4, 4, { server: 'node2' }));
  const counts = (batches: Batch[]) => withoutOverwritten(batches).map(({ orders }) => orders.length);

  expect(counts([written, cached])).toEqual([1, 1]);
  expect(counts([written, cached, batchOf('cached', [])])).toEqual([2, 1, 0]);
});
