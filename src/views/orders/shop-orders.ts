import { type Holding, holdingsOf } from '../../analysis/orders/holdings';
import { byNumber, unlistedOrders } from '../../analysis/orders/reconcile';
import { ledgerOf } from '../../analysis/shop/ledger';
import { targetOf } from '../../analysis/shop/requests';
import { weakMemoize } from '../../kernel/memoize';
import type { Order } from '../../world/orders';
import type { ShopCustomers } from '../../world/shop';
import type { World } from '../../world/world';
import type { OrdersView, ShopView } from './order-view';
import { viewOf } from './orders';

function shopView({ shop, servers, waitingSince, lastFailure, orders }: ShopCustomers): ShopView {
  const missed = orders.flatMap((order) => order.missed ?? []);
  return {
    address: targetOf(shop.order).host,
    servers,
    failure: waitingSince === null ? undefined : lastFailure,
    missed: missed.length,
    missedOn: [...new Set(missed.map(({ server }) => server))],
  };
}

/** An order without a receipt is drawn too. One that a trial's customers have numbered got no answer. Someone placed any other by hand. */
function withShop(customers: ShopCustomers, holdings: readonly Holding[]): OrdersView {
  const ledger = ledgerOf(customers);
  const isUnanswered = ({ number }: Order) => customers.attempts.length > 0 && (number ?? 0) < customers.nextNumber;
  const others = unlistedOrders(ledger.orders, holdings).map(
    (order): Order => (isUnanswered(order) ? { ...order, outcome: 'unconfirmed' } : order),
  );
  const view = viewOf({ ...ledger, orders: [...ledger.orders, ...others].sort(byNumber) }, holdings);

  return { ...view, shop: shopView(customers), attempts: customers.attempts };
}

const viewsOf = weakMemoize((holdings: readonly Holding[]) =>
  weakMemoize((customers: ShopCustomers) => withShop(customers, holdings)),
);

/** The orders of a lab's shop, on the disks that hold them. It is the same object while nothing has changed. */
export const shopOrdersOf = (world: World, customers: ShopCustomers): OrdersView =>
  viewsOf(holdingsOf(world, ledgerOf(customers)))(customers);
