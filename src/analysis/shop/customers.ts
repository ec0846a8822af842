/** Customers who use a shop over HTTP in a copy of a world. Their state is `world.shop`, so a fork carries it along. */
import { assignPlain } from '../../kernel/plain';
import type { WorldCopy } from '../../network/clients';
import type { OrderFailure, Shop, ShopCustomers } from '../../world/shop';
import type { Millis } from '../../world/time';
import type { World } from '../../world/world';
import { newCustomers, playRound } from './round';

interface ShopReport {
  /** Null while the shop takes every order. */
  readonly waitingSince: Millis | null;
  /** The confirmed orders that the list has lacked. */
  readonly lost: readonly string[];
  /** How many orders were confirmed since the list last answered. */
  readonly unverified: number;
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

export function reportOf(world: World): ShopReport {
  const { orders, verified, waitingSince, lastFailure } = customersIn(world);
  const lost = orders.filter(({ missed }) => missed).map(({ name }) => name);

  return { waitingSince, lost, unverified: orders.length - verified, lastFailure };
}
