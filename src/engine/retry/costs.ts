import { attachCustomers, startCustomers, stopCustomers } from '../../analysis/orders/customers';
import type { Runtime } from '../../kernel/runtime';
import type { CostsView } from '../../views/orders/order-view';
import { ordersOf } from '../../views/orders/orders';

/** Lets customers order in a copy. The returned function gives what it has cost them since, if they could start. */
export function measureCosts(runtime: Runtime): () => CostsView | undefined {
  // Restarting gives both runs their orders at the same times after the fault.
  stopCustomers(runtime);
  const before = ordersOf(runtime.world)?.costs;
  startCustomers(runtime);
  attachCustomers(runtime);

  return () => {
    const costs = ordersOf(runtime.world)?.costs;
    if (!costs || !before) return costs;

    const added = (count: 'waitedMs' | 'confirmed' | 'archived' | 'refused' | 'lost') =>
      Math.max(0, (costs[count] ?? 0) - (before[count] ?? 0));
    return {
      ...costs,
      waitedMs: added('waitedMs'),
      confirmed: added('confirmed'),
      archived: added('archived'),
      refused: added('refused'),
      lost: added('lost'),
    };
  };
}
