import { isBacklogFull } from '../../analysis/orders/archive';
import { ORDERS } from '../../analysis/orders/contents';
import { type Holding, holdingsOf, isSavable } from '../../analysis/orders/holdings';
import { weakMemoize } from '../../kernel/memoize';
import type { AnyPlace, Customers, Order, OrderLedger } from '../../world/orders';
import type { World } from '../../world/world';
import type { CopyView, CostsView, OrderState, OrdersView, OrderView } from './order-view';

function stateOf({ id, outcome, isArchived, loss, pendingLoss }: Order, holdings: readonly Holding[]): OrderState {
  if (outcome !== 'confirmed') return outcome;
  if (isArchived) return 'safe';
  if (holdings.length === 0) return 'unknown';

  const readable = holdings.filter(({ unreadable }) => !unreadable);
  const holders = readable.filter(({ written }) => written?.has(id));
  if (holders.length > 0) return holders.length === readable.length && !pendingLoss ? 'safe' : 'at-risk';
  if (!loss && readable.length < holdings.length) return 'unknown';
  return isSavable(readable, id) ? 'at-risk' : 'lost';
}

/** A row that is inserted again gets a new number. While the copies disagree, no one number is true. */
function numberOf({ id, number }: Order, holdings: readonly Holding[]): number | null {
  const [first = number, ...others] = holdings
    .filter(({ unreadable }) => !unreadable)
    .flatMap(({ written }) => written?.get(id)?.number ?? []);
  return others.every((other) => other === first) ? first : null;
}

function orderView(order: Order, holdings: readonly Holding[]): OrderView {
  const { id, item, server, time, loss } = order;
  const number = numberOf(order, holdings);
  const state = stateOf(order, holdings);
  return { id, number, item, state, server, time, loss: state === 'lost' ? loss : undefined };
}

function copyView(holding: Holding, orders: readonly Order[]): CopyView {
  const { copy, unreadable, caches } = holding;
  const shown = unreadable ? [] : orders;
  const written = shown.filter(({ id }) => holding.written?.has(id));
  const unwritten = shown.map(({ id }) => id).filter((id) => !holding.written?.has(id));
  const isDormant = unreadable === 'off' && !holding.damage && !holding.isDiscarding && holding.written;

  return {
    id: copy.id,
    kind: copy.kind,
    machine: copy.machine,
    unreadable,
    written: written.map(({ id }) => id),
    ...(isDormant && { dormant: orders.map(({ id }) => id).filter((id) => holding.written?.has(id)) }),
    users: caches.map(({ machine, contents }) => ({ machine, cached: unwritten.filter((id) => contents.has(id)) })),
  };
}

function costsOf(
  ledger: OrderLedger<AnyPlace>,
  customers: Customers | undefined,
  orders: readonly OrderView[],
): CostsView {
  const count = (state: OrderState) => orders.filter((order) => order.state === state).length;
  const lostEarlier = customers?.lostEarlier ?? 0;

  // One with neither a server nor an item was restored after it had been archived.
  const confirmed = ledger.orders.filter(
    ({ outcome, server, item }) => outcome === 'confirmed' && (ledger.archived === 0 || (server ?? item) !== undefined),
  );

  return {
    waitedMs: customers?.waitedMs ?? null,
    isWaiting: customers?.isWaiting ?? false,
    confirmed: confirmed.length + ledger.archived + lostEarlier,
    archived: ledger.archived,
    refused: customers?.refused ?? 0,
    atRisk: count('at-risk'),
    lost: count('lost') + lostEarlier,
    unknown: count('unknown'),
  };
}

function commandFor({ place, orders }: OrderLedger<AnyPlace>): string {
  if (place.kind === 'names') return `curl '${place.list}'`;

  // The name of an overwritten order can remain, with another order's data.
  const kept = new Set(orders.flatMap(({ loss, number }) => (loss ? [] : number)));
  const isOverwritten = orders.some(({ loss, number }) => loss && (loss.how === 'overwritten' || kept.has(number)));
  if (place.kind === 'files') return `${isOverwritten ? 'grep -ra order' : 'ls'} ${place.directory}`;

  const select = `'SELECT * FROM ${ORDERS}'`;
  if (place.kind === 'mysql') return `mysql ${place.database} -e ${select}`;
  return `su - postgres -c "psql ${place.database} -c ${select}"`;
}

function placeName(place: AnyPlace): string {
  if (place.kind === 'names') return place.file;
  return place.kind === 'files' ? place.directory : `${place.database}.${ORDERS}`;
}

export function viewOf(ledger: OrderLedger<AnyPlace> | Customers, holdings: readonly Holding[]): OrdersView {
  const { place } = ledger;
  const customers = 'isRunning' in ledger ? ledger : undefined;
  const activity = customers?.isRunning ? 'running' : 'stopped';
  const orders = ledger.orders.map((order) => orderView(order, holdings));

  return {
    customers: customers ? activity : 'lab',
    isBacklogFull: customers?.isRunning && isBacklogFull(customers),
    place: placeName(place),
    command: commandFor(ledger),
    copies: holdings.map((holding) => copyView(holding, ledger.orders)),
    orders,
    attempts: customers?.attempts ?? [],
    costs: costsOf(ledger, customers, orders),
  };
}

const viewsOf = weakMemoize((holdings: readonly Holding[]) =>
  weakMemoize((ledger: OrderLedger) => viewOf(ledger, holdings)),
);

/** The orders of a world's customers, or those of a lab's ledger. It is the same object while nothing has changed. */
export function ordersOf(world: World, ledger: OrderLedger | undefined = world.orders): OrdersView | null {
  return ledger ? viewsOf(holdingsOf(world, ledger))(ledger) : null;
}
