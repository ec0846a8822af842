/** Brings a ledger up to date with what the copies hold. */
import type { Order, OrderLedger } from '../../world/orders';
import type { World } from '../../world/world';
import { type Holding, holdingsOf, isAnywhere } from './holdings';
import { trackOrder } from './losses';

/** A user can insert any number of rows. Those beyond this are not followed. */
export const LISTED_MAX = 2000;

/** Orders that someone wrote by hand, or restored from a backup. */
export function unlistedOrders(orders: readonly Order[], holdings: readonly Holding[]): Order[] {
  const listed = new Set(orders.map(({ id }) => id));
  const sources = holdings.flatMap(({ written, unreadable, caches }) => [
    ...(written && unreadable !== 'off' ? [written] : []),
    ...caches.map(({ contents }) => contents),
  ]);

  const found: Order[] = [];
  for (const contents of sources)
    for (const [id, order] of contents) {
      if (listed.size >= LISTED_MAX) break;
      if (!listed.has(id)) found.push({ id, ...order, outcome: 'confirmed' });
      listed.add(id);
    }
  return found;
}

/** A user can add to a customer's file, and a receipt's number is in its row. */
function completed(order: Order, holdings: readonly Holding[]): Order {
  if (order.item && order.number !== null) return order;

  const versions = holdings
    .flatMap(({ written, unreadable, caches }) => [
      ...caches.map(({ contents }) => contents),
      unreadable ? undefined : written,
    ])
    .flatMap((contents) => contents?.get(order.id) ?? []);

  const found = versions.find(({ item }) => item !== undefined) ?? versions[0];
  return found && (found.item !== order.item || found.number !== order.number) ? { ...order, ...found } : order;
}

export const byNumber = (a: Order, b: Order) =>
  (a.number ?? Number.MAX_SAFE_INTEGER) - (b.number ?? Number.MAX_SAFE_INTEGER);

/** Returns the same ledger if it is up to date. `cause` is the history entry behind the world's last change. */
export function reconcile<Ledger extends OrderLedger>(ledger: Ledger, world: World, cause: number | null): Ledger {
  const holdings = holdingsOf(world, ledger);
  const isAllKnown = holdings.every(({ written }) => written);
  const isClosed = ({ id, isArchived, outcome }: Order) =>
    (isArchived || outcome === 'unconfirmed') && isAllKnown && !isAnywhere(holdings, id);

  const orders = [...ledger.orders.filter((order) => !isClosed(order)), ...unlistedOrders(ledger.orders, holdings)]
    .map((order) => trackOrder(completed(order, holdings), { world, cause, holdings }))
    .sort(byNumber);
  if (orders.length === ledger.orders.length && orders.every((order, at) => order === ledger.orders[at])) return ledger;

  // An archived order that was restored has no server, and has been counted before.
  const archived = ledger.orders.filter((order) => isClosed(order) && order.outcome === 'confirmed' && order.server);
  return { ...ledger, orders, archived: ledger.archived + archived.length };
}
