/** One round of the customers: each node that offers the service gets an order, unless it still owes an answer. */
import type { WorldCopy } from '../../network/clients';
import type { Customers, Order, OrderAttempt } from '../../world/orders';
import { observe } from '../judge/observe';
import { archiveOrders, isBacklogFull, trimLosses } from './archive';
import { mergeCopies } from './copies';
import { holdingsOf, isAnywhere } from './holdings';
import { reconcile } from './reconcile';
import { copiesInUse, findShop, type OrderSession, openSessions } from './sessions';

const ATTEMPTS_KEPT = 8;

function withAttempt(customers: Customers, attempt: Omit<OrderAttempt, 'id'>): Customers {
  const id = (customers.attempts.at(-1)?.id ?? 0) + 1;
  return {
    ...customers,
    attempts: [...customers.attempts, { id, ...attempt }].slice(-ATTEMPTS_KEPT),
    refused: customers.refused + (attempt.outcome === 'refused' ? 1 : 0),
    isWaiting: customers.isWaiting && attempt.outcome !== 'confirmed',
  };
}

/** A client waits for as long as its connection lasts. */
export function checkAnswer(order: Order, sessions: readonly OrderSession[]): Order {
  if (order.outcome !== 'waiting') return order;

  const session = sessions.find(({ server, connection }) => server === order.server && connection === order.connection);
  const isOpen = session && !order.loss;
  if (isOpen && !session.finishWrite(order.id)) return order;
  return { ...order, outcome: isOpen ? 'confirmed' : 'unconfirmed', connection: undefined };
}

function freeNumber(copy: WorldCopy, customers: Customers, { client, server }: OrderSession): number {
  const holdings = holdingsOf(copy.world, customers);
  // A link or a directory is no order, but its name is taken.
  const names = customers.place.kind === 'files' ? client.read(server) : null;
  const isTaken = (id: string) =>
    names?.includes(id) || isAnywhere(holdings, id) || customers.orders.some((order) => String(order.number) === id);

  let number = customers.nextNumber;
  while (isTaken(String(number))) number++;
  return number;
}

function placeOrder(copy: WorldCopy, customers: Customers, session: OrderSession): Customers {
  const { server, client, connection } = session;
  if (customers.orders.some((order) => order.outcome === 'waiting' && order.server === server)) return customers;

  const number = freeNumber(copy, customers, session);
  const id = String(number);
  const time = copy.world.now;
  const result = client.write(id, server);

  const listed = (answer: Pick<Order, 'outcome' | 'connection'>): Customers => ({
    ...customers,
    nextNumber: number + 1,
    orders: [...customers.orders, { id, number, server, time, ...answer }],
  });
  if (result.outcome === 'confirmed')
    return withAttempt(listed({ outcome: 'confirmed' }), { time, server, outcome: 'confirmed', order: id });

  const hasArrived = isAnywhere(holdingsOf(copy.world, customers), id);
  if (result.outcome === 'unknown' && (hasArrived || result.isConfirmed))
    return withAttempt(listed({ outcome: 'waiting', connection }), { time, server, outcome: 'waiting', order: id });

  // A refused write can still leave its file in a cache.
  const next = hasArrived ? listed({ outcome: 'unconfirmed' }) : customers;
  const error = result.outcome === 'refused' ? result.error : undefined;
  return withAttempt(next, { time, server, outcome: 'refused', error });
}

/** Writes the orders to the world, and returns the new ledger for the caller to store. */
export function playRound(copy: WorldCopy, before: Customers): Customers {
  const { now } = copy.world;
  const observation = observe(copy.world);

  // Regrouping resources renames the service, though its data stays where it is.
  const shop = findShop(observation);
  const service = shop?.place.directory === before.place.directory ? shop.service : before.service;
  const sessions = openSessions(copy, observation, { ...before, service }).filter((each) => 'client' in each);

  let customers: Customers = {
    ...trimLosses({ ...before, orders: before.orders.map((order) => checkAnswer(order, sessions)) }),
    service,
    copies: mergeCopies(before.copies, copiesInUse(copy, before, sessions)),
    lastRoundAt: now,
    waitedMs: before.waitedMs + (before.isWaiting ? now - before.lastRoundAt : 0),
    isWaiting: true,
  };
  if (sessions[0]) customers = archiveOrders(customers, copy.world, sessions[0]);

  customers = reconcile(customers, copy.world, null);
  if (isBacklogFull(customers)) return { ...customers, isWaiting: false };
  if (sessions.length === 0) return withAttempt(customers, { time: now, server: null, outcome: 'refused' });

  for (const session of sessions) {
    const placed = placeOrder(copy, customers, session);
    customers = reconcile(placed, copy.world, null);
  }
  return customers;
}
