import type { OrderView } from '../../../../views/orders/order-view';
import type { Millis } from '../../../../world/time';

/** Whether a Sandbox customer's order was gone before the latest fault. Drawn in red, it would seem to be that fault's cost. */
export const wasLostBefore = ({ loss, server }: OrderView, faultAt: Millis | undefined): boolean =>
  server !== undefined && loss !== undefined && faultAt !== undefined && loss.time < faultAt;
