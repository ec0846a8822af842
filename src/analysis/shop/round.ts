/** One round of a shop's customers: an order at each machine that has its address, and perhaps a look at the list. */
import type { WorldCopy } from '../../network/clients';
import type { OrderAttempt } from '../../world/orders';
import type { OrderFailure, Shop, ShopCustomers } from '../../world/shop';
import type { Millis } from '../../world/time';
import { mergeCopies } from '../orders/copies';
import { type Entrance, entrancesOf } from './entrances';
import { copiesOfFile } from './order-copies';
import { filesWith } from './order-files';
import { newName, numberOf } from './order-names';
import { fetchList, sendOrder, targetOf } from './requests';

const FIRST_NUMBER = 1001;
const ATTEMPTS_KEPT = 8;

export const newCustomers = (shop: Shop): ShopCustomers => ({
  shop,
  orders: (shop.earlier ?? []).map((name) => ({ name })),
  nextNumber: Math.max(FIRST_NUMBER, ...(shop.earlier ?? []).map((name) => numberOf(name) + 1)),
  servers: [],
  attempts: [],
  waitingSince: null,
  verified: 0,
  copies: [],
});

function withAttempt(customers: ShopCustomers, attempt: Omit<OrderAttempt, 'id'>): ShopCustomers {
  const id = (customers.attempts.at(-1)?.id ?? 0) + 1;
  return { ...customers, attempts: [...customers.attempts, { id, ...attempt }].slice(-ATTEMPTS_KEPT) };
}

/** Returns the same customers if they were already waiting for that reason. */
function turnedAway(customers: ShopCustomers, failure: OrderFailure, time: Millis): ShopCustomers {
  const { waitingSince, lastFailure } = customers;
  if (waitingSince !== null && JSON.stringify(failure) === JSON.stringify(lastFailure)) return customers;

  const waiting = { ...customers, waitingSince: waitingSince ?? time, lastFailure: failure };
  const error = failure.status === undefined ? undefined : `HTTP ${failure.status}`;
  return withAttempt(waiting, { time, server: failure.machine ?? null, outcome: 'refused', error });
}

function placeOrder(copy: WorldCopy, customers: ShopCustomers, entrance: Entrance): [ShopCustomers, OrderFailure?] {
  const before = copy.world;
  const name = newName(before, customers.nextNumber);
  const { failure, hops } = sendOrder(copy, entrance, customers.shop, name);

  // An order that got no answer may have been written all the same, and then its number is taken.
  const files = filesWith(name, hops, before, copy.world);
  if (failure) return [files.length > 0 ? { ...customers, nextNumber: customers.nextNumber + 1 } : customers, failure];

  const receipt = { name, server: entrance.holder as string, time: before.now };
  const confirmed = {
    ...customers,
    orders: [...customers.orders, receipt],
    nextNumber: customers.nextNumber + 1,
    file: files[0]?.path ?? customers.file,
    copies: mergeCopies(
      customers.copies,
      files.flatMap((file) => copiesOfFile(copy.world, file)),
    ),
  };
  return [withAttempt(confirmed, { time: receipt.time, server: receipt.server, outcome: 'confirmed', order: name })];
}

/** An order that comes back later, as after a failback, was still lost to the customer who asked for it. */
function checkList(copy: WorldCopy, customers: ShopCustomers, server: string): ShopCustomers {
  const entrances = entrancesOf(copy.world, targetOf(customers.shop.list));
  const entrance = entrances.find(({ holder }) => holder === server) ?? entrances[0];
  const { failure, names } = fetchList(copy, entrance, customers.shop);
  if (failure) return customers;

  const listed = new Set(names);
  const missed = { time: copy.world.now, server };
  const orders = customers.orders.map((order) =>
    listed.has(order.name) || order.missed ? order : { ...order, missed },
  );
  return { ...customers, orders, verified: orders.length };
}

/**
 * Sends the requests, and returns the customers for the caller to store. They ask for the list only where an order has
 * just been confirmed, because a shop without its database may well show an empty one.
 */
export function playRound(copy: WorldCopy, before: ShopCustomers, asksForList = false): ShopCustomers {
  const { now } = copy.world;
  const servers = new Set<string>();
  const failures: OrderFailure[] = [];

  let customers = before;
  for (const entrance of entrancesOf(copy.world, targetOf(before.shop.order))) {
    const [next, failure] = placeOrder(copy, customers, entrance);
    customers = next;

    if (failure) failures.push(failure);
    else servers.add(entrance.holder as string);
  }

  const hasChanged = [...servers].join() !== before.servers.join();
  if (hasChanged) customers = { ...customers, servers: [...servers] };

  const [first] = servers;
  if (first !== undefined && (asksForList || hasChanged)) customers = checkList(copy, customers, first);

  // Where two machines have the address, the customers of the one that fails keep reaching it.
  return failures[0] ? turnedAway(customers, failures[0], now) : { ...customers, waitingSince: null };
}
