/** The receipts of a shop's customers as a ledger, so that they can be compared with what the disks hold. */
import { weakMemoize } from '../../kernel/memoize';
import type { NamesPlace, Order, OrderLedger } from '../../world/orders';
import type { Receipt, ShopCustomers } from '../../world/shop';
import { numberOf } from './order-names';

export const placeOf = ({ file = '', shop }: ShopCustomers): NamesPlace => ({ kind: 'names', file, list: shop.list });

const orderOf = ({ name, server, time }: Receipt): Order => ({
  id: name,
  number: numberOf(name),
  item: name,
  outcome: 'confirmed',
  server,
  time,
});

export const ledgerOf = weakMemoize(
  (customers: ShopCustomers): OrderLedger<NamesPlace> => ({
    place: placeOf(customers),
    copies: customers.copies,
    orders: customers.orders.map(orderOf),
    archived: 0,
  }),
);
