/** Keeps the orders from filling a disk or the saved world, however long the customers run. */
import { entryOf } from '../../kernel/records';
import { copiesOn } from '../../servers/postgresql/copies';
import { partnersOf, sideAt } from '../../storage/drbd/side';
import type { Customers, DataCopy, Order } from '../../world/orders';
import type { World } from '../../world/world';
import { holdingsOf, isOnEveryCopy } from './holdings';
import type { OrderSession } from './sessions';

/** How many recent orders stay, and how many older ones are deleted at a time. */
const KEPT = 40;
const BATCH = 20;

const BACKLOG_MAX = 600;
const LOST_LISTED_MAX = 600;

/** What a user has written has no server, and what a user has edited has an item. */
const isOwn = ({ server, item }: Order) => server !== undefined && item === undefined;

/** Nothing is archived while the copies differ, so the customers have to pause at some point. */
export const isBacklogFull = ({ orders }: Customers): boolean =>
  orders.filter((order) => isOwn(order) && !order.loss).length >= BACKLOG_MAX;

/** Whether a change would reach every copy. One that is detached may agree with the others, and still not follow. */
function isReplicating(world: World, { copies }: Customers, server: string): boolean {
  const isFollowing = ({ kind, machine: name, resource = '' }: DataCopy) => {
    const machine = entryOf(world.machines, name);
    if (kind === 'shared' || name === server) return true;
    if (kind === 'local') return !!machine && copiesOn(machine).some(({ upstream }) => upstream);

    const side = sideAt(world, { machine: name, resource });
    return !!side && partnersOf(side).length > 0;
  };
  return copies.length === 1 || copies.every(isFollowing);
}

/** Deletes old orders through the service, but only while all copies agree, so that it never hides a difference. */
export function archiveOrders(customers: Customers, world: World, { client, server }: OrderSession): Customers {
  // The name of an order that is about to be lost may already belong to a user's file.
  const present = customers.orders.filter((order) => isOwn(order) && !order.loss && !order.pendingLoss);
  if (present.length < KEPT + BATCH || !isReplicating(world, customers, server)) return customers;

  const holdings = holdingsOf(world, customers);
  if (!present.every(({ id }) => isOnEveryCopy(holdings, id))) return customers;

  const old = new Set(present.slice(0, -KEPT).map(({ id }) => id));
  client.remove?.([...old], server);

  const left = client.read(server);
  const isDeleted = ({ id }: Order) => old.has(id) && !left?.includes(id);
  const orders = customers.orders.map((order) => (isDeleted(order) ? { ...order, isArchived: true } : order));
  return { ...customers, orders };
}

/** The oldest losses are only counted. */
export function trimLosses(customers: Customers): Customers {
  const old = new Set(customers.orders.filter(({ loss }) => loss).slice(0, -LOST_LISTED_MAX));
  if (old.size === 0) return customers;

  const orders = customers.orders.filter((order) => !old.has(order));
  return { ...customers, orders, lostEarlier: customers.lostEarlier + old.size };
}
