/** What goes wrong for the customers, although the service answers and no order is lost. */
import type { PublicView } from '../../../../engine/view';
import type { Statement } from './statement';

/** Confirmed orders that no mounted side of a mirror has, as after the promotion of a copy that was behind. */
export function missingOrders({ orders, policy }: PublicView): Statement[] {
  if (!orders || !policy.showsDiagnosis) return [];

  const mounted = orders.copies.filter(
    ({ kind, unreadable, users }) => kind === 'mirror' && !unreadable && users.length > 0,
  );
  if (mounted.length === 0) return [];

  const served = new Set(
    mounted.flatMap(({ written, users }) => [...written, ...users.flatMap(({ cached }) => cached)]),
  );
  const missing = orders.orders.filter(
    ({ id, state }) => (state === 'at-risk' || state === 'unknown') && !served.has(id),
  );
  const subject = mounted.map(({ machine }) => machine);

  return missing.length > 0 ? [{ kind: 'orders-missing', tone: 'danger', subject, count: missing.length }] : [];
}

/** The judge's client only reads, so it can't tell that a server refuses writes. */
export function refusedOrders({ orders }: PublicView): Statement[] {
  const { outcome, server } = orders?.attempts.at(-1) ?? {};
  const isRefused = orders?.customers === 'running' && orders.costs.isWaiting && outcome === 'refused';

  return isRefused && server ? [{ kind: 'order-refused', tone: 'warn', subject: [server] }] : [];
}
