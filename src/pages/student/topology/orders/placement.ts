/** Decides which tiles lie on each disk. */
import type { CopyView, OrdersView } from '../../../../views/orders/order-view';
import type { Millis } from '../../../../world/time';
import { wasLostBefore } from './earlier-losses';
import type { Batch, Row } from './rows';

/** A file that has been written over is drawn once, as its only user reads it, while the disk still has the old text. */
function withoutOverwritten(batches: readonly Batch[]): readonly Batch[] {
  const [cache, rival] = batches.filter(({ kind }) => kind === 'cached');
  if (!cache || rival) return batches;

  const numbers = new Set(cache.orders.map(({ number }) => number));
  return batches.map((batch) => ({
    ...batch,
    orders: batch.orders.filter(({ number }) => batch === cache || number === null || !numbers.has(number)),
  }));
}

/** The copy that the service goes on with. */
function survivorOf({ copies }: OrdersView): CopyView | undefined {
  const readable = copies.filter(({ unreadable }) => !unreadable);
  return readable.find(({ users }) => users.length > 0) ?? readable[0] ?? copies[0];
}

/** Missing orders are holes in the surviving copy. A lost one is drawn only there, even if a node still caches it. */
export function batchesOn(view: OrdersView, rows: readonly Row[], copy: CopyView, faultAt?: Millis): Batch[] {
  const own = rows.filter((row) => row.copy === copy.id).toReversed();
  const held = withoutOverwritten(own.flatMap(({ batches }) => batches)).map((batch) => ({
    ...batch,
    holder: batch.kind === 'dormant' ? copy.machine : batch.holder,
    orders: batch.orders.filter(({ state }) => state !== 'lost'),
  }));
  if (copy !== survivorOf(view)) return held;

  const resting = new Set(view.copies.flatMap((other) => (other === copy ? [] : (other.dormant ?? []))));
  const missing = rows.filter((row) => row.copy === undefined).flatMap(({ batches }) => batches);
  const holes = missing.map((batch) => ({
    ...batch,
    orders: batch.orders.filter((order) => !wasLostBefore(order, faultAt)),
    isElsewhere: batch.kind === 'unknown' && batch.orders.every(({ id }) => resting.has(id)),
  }));

  return [...held, ...holes];
}
