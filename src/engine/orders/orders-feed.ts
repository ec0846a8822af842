import { familyLoader } from '../../simulation/families';
import type { EngineContext } from '../context';
import type { OrderViews, PublicView } from '../view';
import type { OrdersWatch } from './orders-watch';

export const NO_ORDERS: OrderViews = { orders: null, canStartCustomers: false };

/** Keeps the orders in the view up to date. Their code loads with the first world that may have any. */
export class OrdersFeed {
  readonly #engine: EngineContext;
  #watch: OrdersWatch | undefined;
  #loading: Promise<void> | undefined;

  constructor(engine: EngineContext) {
    this.#engine = engine;
  }

  viewOf(view: PublicView): OrderViews {
    const engine = this.#engine;
    const meanwhile: OrderViews = view.lab?.plannedTiles ? { ...NO_ORDERS, awaitsCustomers: true } : NO_ORDERS;
    if (!this.#isWanted(view) || familyLoader.missing(engine.displayedWorld)) return meanwhile;

    this.#loading ??= import('./orders-watch').then(
      ({ OrdersWatch }) => {
        this.#watch = new OrdersWatch(engine);
        engine.wake();
      },
      (error: unknown) => engine.reportFailure(error),
    );
    return this.#watch?.view ?? meanwhile;
  }

  #isWanted({ isOutsideLabs, services, disks, roles, machines }: PublicView): boolean {
    if (isOutsideLabs) return services.length > 0 || this.#engine.displayedWorld.orders !== undefined;
    if (this.#engine.labSession.lab?.variantFor?.(this.#engine.world).customers) return true;

    return disks.length > 0 || roles.copies.length > 0 || Object.values(machines).some(({ drbd }) => drbd);
  }
}
