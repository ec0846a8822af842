import type { OrderLoss } from '../../../../world/orders';
import type { OrderMessages } from './messages';

/** Undefined for an order that was only found to be gone, as after a reload. Its loss has the time of that discovery. */
export function lossText({ how, machine, cause }: OrderLoss, t: OrderMessages): string | undefined {
  return how === 'removed' && !cause ? undefined : t.loss[how](machine);
}
