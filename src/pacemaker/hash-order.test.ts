import { expect, it } from 'vitest';
import { GLIB_HASH, hashOrder, hashValues } from './hash-order';

const same = (key: string) => key;

it('has the order in which crm_ticket lists eleven tickets, after the table has grown', () => {
  const tickets = ['tD', 'tA', 'k1', 'k2', 'k3', 'k4', 'k5', 'k6', 'k7', 'tB', 'tC'];
  expect(hashOrder(tickets, same)).toEqual(['k2', 'k1', 'k7', 'tD', 'k6', 'tC', 'k5', 'tB', 'k4', 'tA', 'k3']);
});

it('has the order in which crm_ticket lists names that are not ASCII', () => {
  expect(hashOrder(['서울', '부산', 'zürich', 'tA', '대전'], same)).toEqual(['tA', '부산', 'zürich', '서울', '대전']);
});

it('has the order in which crm_resource cleans up on three nodes, by their ids', () => {
  expect(hashValues(['1', '2', '3'], same)).toEqual(['2', '3', '1']);
});

/** The orders in which GLib lists a table with the keys 1 to N. */
const ORDERS = [
  '2 1',
  '2 3 1',
  '2 3 1 4',
  '2 5 3 1 4',
  '2 7 5 3 1 6 4',
  '5 6 7 1 8 2 3 4',
  '5 6 7 1 8 2 9 3 4',
  '5 10 6 11 7 1 8 2 9 3 12 4',
  '6 3 14 11 8 5 2 16 13 10 7 4 1 15 12 9',
  '6 3 17 14 11 8 5 2 16 13 10 7 4 1 15 12 9',
  '5 14 24 19 4 29 13 23 9 18 3 28 12 22 8 32 17 2 27 11 7 21 16 31 1 26 10 6 20 30 15 25',
];

it.each(ORDERS)('puts keys in the order of GLib: %s', (order) => {
  const keys = order.split(' ').map((_, index) => String(index + 1));
  expect(hashValues(keys, same, GLIB_HASH).join(' ')).toBe(order);
});
