import { canTakeOrders } from '../../analysis/orders/customers';
import { followLabOrders } from '../../analysis/orders/lab-orders';
import { familyLoader } from '../../simulation/families';
import { sightingsOf } from '../../views/account/sightings';
import { ordersOf } from '../../views/orders/orders';
import type { OrderLedger } from '../../world/orders';
import type { World } from '../../world/world';
import type { EngineContext } from '../context';
import type { OrderViews } from '../view';
import { ShopWatch } from './shop-watch';

/** The orders of the displayed world: the customers' in the Sandbox, and in a lab the lab's own. */
export class OrdersWatch {
  readonly #engine: EngineContext;
  /** A lab's ledger is kept beside its worlds, so that it can't change a grade or a replay. */
  #ledgers = new WeakMap<World['machines'], OrderLedger | undefined>();
  #timelineStart = Infinity;
  readonly #shop = new ShopWatch();

  constructor(engine: EngineContext) {
    this.#engine = engine;
  }

  get view(): OrderViews {
    const { displayedWorld: world, labSession, timeline } = this.#engine;
    const shop = labSession.lab?.variantFor?.(this.#engine.world).customers;
    if (shop) return { orders: this.#shop.ordersIn(world, shop, labSession.playback), canStartCustomers: false };
    if (world.lab) return { orders: this.#labOrders(world), canStartCustomers: false };

    const isIdle = !world.orders?.isRunning && !labSession.playback;
    return {
      orders: ordersOf(world),
      canStartCustomers: isIdle && canTakeOrders(sightingsOf(world, timeline.leadingTo(world)).observation),
    };
  }

  #labOrders(world: World): OrderViews['orders'] {
    const { labSession, timeline } = this.#engine;
    // A trial has a client of its own.
    if (labSession.playback) return null;

    // After a reload the undo steps arrive late, and they know of orders that are gone by now.
    // The displayed time says nothing about that: the other branch may end before this one begins.
    const start = Math.min(timeline.branch.start, this.#engine.world.now);
    const isContinuous = start >= this.#timelineStart;
    if (!isContinuous) this.#ledgers = new WeakMap();
    this.#timelineStart = start;

    // The world can change after its last turn. Following it from a snapshot instead would forget the latest causes.
    if (world === this.#engine.world && isContinuous) this.#engine.simulation.runtime.onTurn();

    const ledger = this.#ledgers.has(world.machines) ? this.#ledgers.get(world.machines) : this.#follow(world);
    if (!ledger) return null;

    if (world === this.#engine.world) this.#followEachTurn(ledger);
    return ordersOf(world, ledger);
  }

  /** Snapshots tell that an order is gone, but only the turn in which it went tells why. */
  #followEachTurn(present: OrderLedger): void {
    const { runtime } = this.#engine.simulation;
    let ledger: OrderLedger | undefined = present;

    runtime.onTurn = () => {
      const { world } = runtime;
      if (this.#ledgers.has(world.machines) || familyLoader.missing(world)) return;

      ledger = followLabOrders(world, ledger, world.cause);
      this.#ledgers.set(world.machines, ledger);
    };
  }

  #follow(displayed: World): OrderLedger | undefined {
    const { shown, other, branch } = this.#engine.timeline;
    const { worlds } = shown?.branch === 'other' && other ? other.branch : branch;
    const earlier = worlds.filter(({ now }) => now < displayed.now);
    const known = earlier.findLastIndex(({ machines }) => this.#ledgers.has(machines));

    let ledger: OrderLedger | undefined;
    for (const world of [...earlier.slice(Math.max(known, 0)), displayed]) {
      ledger = this.#ledgers.get(world.machines) ?? followLabOrders(world, ledger);
      this.#ledgers.set(world.machines, ledger);
    }
    return ledger;
  }
}
