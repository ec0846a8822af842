/** Customers who use a shop over HTTP in a copy of a world. Their state is `world.shop`, so a fork carries it along. */
import { assignPlain } from '../../kernel/plain';
import type { WorldCopy } from '../../network/clients';
import type { OrderFailure, Receipt, Shop, ShopCustomers } from '../../world/shop';
import type { Millis } from '../../world/time';
import type { World } from '../../world/world';
import { entrancesOf } from './entrances';
import { fetchList, targetOf } from './requests';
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

/** Someone has placed these by hand, and the shop must not lose them either. */
function otherOrders(copy: WorldCopy, { shop, orders }: ShopCustomers): Receipt[] {
  const [entrance] = entrancesOf(copy.world, targetOf(shop.list));
  const names = new Set(fetchList(copy, entrance, shop).names);

  return [...names].filter((name) => !orders.some((order) => order.name === name)).map((name) => ({ name }));
}

/** Begins with receipts for the earlier orders and all that the shop lists, places an order and asks for the list. */
export function startOrdering(copy: WorldCopy, shop: Shop): void {
  const customers = newCustomers(shop);
  const orders = [...customers.orders, ...otherOrders(copy, customers)];

  store(copy, playRound(copy, { ...customers, orders }));
}

export const placeOrders = (copy: WorldCopy): void => store(copy, playRound(copy, customersIn(copy.world)));

/** Places orders, and then asks for all that were confirmed. Customers also do so whenever another machine serves them. */
export const askForOrders = (copy: WorldCopy): void => store(copy, playRound(copy, customersIn(copy.world), true));

export function reportOf(world: World): ShopReport {
  const { orders, verified, waitingSince, lastFailure } = customersIn(world);
  const lost = orders.filter(({ missed }) => missed).map(({ name }) => name);

  return { waitingSince, lost, unverified: orders.length - verified, lastFailure };
}
