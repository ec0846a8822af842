import { tryShop } from '../../analysis/shop/live';
import type { OrdersView } from '../../views/orders/order-view';
import { shopOrdersOf } from '../../views/orders/shop-orders';
import type { Shop, ShopCustomers } from '../../world/shop';
import type { World } from '../../world/world';
import type { Playback } from '../playback/playback';

interface Try {
  readonly world: World;
  readonly shop: Shop;
  readonly customers: ShopCustomers;
}

const isUnchanged = (a: World, b: World) =>
  a.machines === b.machines && a.networks === b.networks && a.faults === b.faults;

/** The orders of a lab's shop. A recorded trial has its own customers; any other world is tried in a throwaway copy. */
export class ShopWatch {
  #own: Try | undefined;
  /** A trial's copies must not be taken for those of the student's own world. */
  #played: Try | undefined;

  ordersIn(world: World, shop: Shop, playback: Playback | null | undefined): OrdersView {
    if (world.shop && !playback?.view.isDebugging) return shopOrdersOf(world, world.shop);

    const last = playback ? this.#played : this.#own;
    const earlier = last?.shop === shop ? last : undefined;
    const present =
      earlier && isUnchanged(earlier.world, world)
        ? earlier
        : { world, shop, customers: tryShop(world, shop, earlier?.customers) };

    this.#played = playback ? present : undefined;
    if (!playback) this.#own = present;
    return shopOrdersOf(world, present.customers);
  }
}
