/** Customers who use a shop over HTTP in a copy of a world. Their state is `world.shop`, so a fork carries it along. */
import { assignPlain } from '../../kernel/plain';
import { entryOf } from '../../kernel/records';
import type { Runtime } from '../../kernel/runtime';
import type { WorldCopy } from '../../network/clients';
import type { OrderFailure, Shop, ShopCustomers } from '../../world/shop';
import type { Millis } from '../../world/time';
import type { World } from '../../world/world';
import { newCustomers, playRound } from './round';

/** Outages are told in seconds. */
const LOOK_MS = 1000;
/** An order costs far more than a look, so a shop in which nothing happens gets fewer. */
const QUIET_ROUND_MS = 5000;

export interface ShopReport {
  /** Includes a wait that hasn't ended. */
  readonly longestWaitMs: Millis;
  /** Null while the shop takes orders. */
  readonly waitingSince: Millis | null;
  readonly confirmed: number;
  /** The confirmed orders that the list has lacked. */
  readonly lost: readonly string[];
  /** How many orders were confirmed since the list last answered. */
  readonly unverified: number;
  /** The machines that confirmed an order in the last round, and in any. */
  readonly servers: readonly string[];
  readonly everServed: readonly string[];
  readonly wasSplit: boolean;
  readonly lastFailure?: OrderFailure;
}

const customersIn = ({ shop }: World) => shop as ShopCustomers;

function store(copy: WorldCopy, customers: ShopCustomers): void {
  if (customers !== copy.world.shop) copy.transact((world) => assignPlain(world, 'shop', customers));
}

/** Begins with no receipts but those of the earlier orders, places an order and asks for the list. */
export const startOrdering = (copy: WorldCopy, shop: Shop): void => store(copy, playRound(copy, newCustomers(shop)));

export const placeOrders = (copy: WorldCopy): void => store(copy, playRound(copy, customersIn(copy.world)));

/** Places orders, and then asks for all that were confirmed. Customers also do so whenever another machine serves them. */
export const askForOrders = (copy: WorldCopy): void => store(copy, playRound(copy, customersIn(copy.world), true));

/** A server that opens or closes its port leaves no history. */
const hasNews = (before: World, world: World): boolean =>
  world.history !== before.history ||
  Object.values(world.machines).some(({ name, network }) => network !== entryOf(before.machines, name)?.network);

/** Places orders while the runtime's time passes, until the returned function is called. */
export function keepOrdering(runtime: Runtime): () => void {
  const running = runtime.spawn('customers', async (task) => {
    task.cause = null;

    for (let last = runtime.world; ; ) {
      await task.sleep(LOOK_MS);

      const { world } = runtime;
      const isQuiet = customersIn(world).waitingSince === null && !hasNews(last, world);
      if (isQuiet && world.now - last.now < QUIET_ROUND_MS) continue;

      placeOrders(runtime);
      last = runtime.world;
    }
  });
  return () => running.interrupt('stopped');
}

export function reportOf(world: World): ShopReport {
  const { orders, verified, longestWaitMs, waitingSince, servers, wasSplit, lastFailure } = customersIn(world);
  return {
    longestWaitMs: Math.max(longestWaitMs, world.now - (waitingSince ?? world.now)),
    waitingSince,
    confirmed: orders.length,
    lost: orders.filter(({ missed }) => missed).map(({ name }) => name),
    unverified: orders.length - verified,
    servers,
    everServed: [...new Set(orders.flatMap(({ server }) => server ?? []))],
    wasSplit,
    lastFailure,
  };
}
