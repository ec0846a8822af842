/** What the customers of a lab's shop have found. */
import type { PublicView } from '../../../../engine/view';
import type { Statement } from './statement';

/** Two machines that take orders do no harm while they keep them in one place. */
export function splitOrders({ orders }: PublicView): Statement[] {
  if (!orders?.shop) return [];

  const copies = orders.copies.filter(({ unreadable }) => !unreadable);
  const serverOf = new Map(orders.orders.map(({ id, server }) => [id, server]));
  const takers = copies.map(({ written }) => {
    const own = written.filter((id) => copies.some((other) => !other.written.includes(id)));
    return own.flatMap((id) => serverOf.get(id) ?? []);
  });

  const subject = [...new Set(takers.flat())].sort();
  const isSplit = takers.filter(({ length }) => length > 0).length > 1 && subject.length > 1;
  return isSplit ? [{ kind: 'orders-split', tone: 'danger', subject }] : [];
}

/** The list has lacked them, although a disk may still have them. */
export function missedOrders({ orders }: PublicView): Statement[] {
  const { missed = 0, missedOn = [] } = orders?.shop ?? {};
  return missed > 0 ? [{ kind: 'orders-missing', tone: 'danger', subject: missedOn, count: missed }] : [];
}

export function closedShop({ orders }: PublicView): Statement[] {
  const failure = orders?.shop?.failure;
  return failure ? [{ kind: 'shop-closed', tone: 'bad', subject: [], failure }] : [];
}
