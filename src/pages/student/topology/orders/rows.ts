/** Sorts the orders into rows by where they are. The drawing and the list both show these rows. */
import type { CopyView, OrdersView, OrderView } from '../../../../views/orders/order-view';
import { lossText } from './loss-text';
import type { OrderMessages } from './messages';

/** Orders of a row that are in the same places. `common`: on every readable disk. `apart`: missing from one. */
export interface Batch {
  readonly key: string;
  readonly kind: 'common' | 'apart' | 'cached' | 'dormant' | 'lost' | 'unknown';
  readonly caption: string;
  /** The machine whose colour they have: the first whose copy has them, or the one that caches them. */
  readonly holder?: string;
  readonly orders: readonly OrderView[];
  /** They are drawn on the disk of a machine that is off, and here only as holes. */
  readonly isElsewhere?: boolean;
}

export interface Row {
  readonly key: string;
  readonly name: string;
  readonly subtitle?: string;
  readonly batches: readonly Batch[];
  /** Says why the disk's contents are unknown. */
  readonly unreadable?: string;
  /** The id of the copy that it tells of. */
  readonly copy?: string;
}

/** More ways of losing orders than this don't fit side by side. Each order's card still tells its own. */
const LOSSES_MAX = 2;

function pick({ orders }: OrdersView, ids: readonly string[]): OrderView[] {
  const wanted = new Set(ids);
  return orders.filter(({ id }) => wanted.has(id));
}

function commonCaption(copy: CopyView, count: number, disks: number, t: OrderMessages): string {
  if (disks > 1) return t.batch.common(count, disks);
  if (copy.kind !== 'shared' || copy.users.length === 0) return t.batch.written(count);
  return `${t.batch.written(count)} · ${t.batch.mounted(copy.users.map(({ machine }) => machine).join(', '))}`;
}

function writtenBatches(view: OrdersView, copy: CopyView, t: OrderMessages): Batch[] {
  const peers = view.copies
    .filter((each) => each !== copy && !each.unreadable)
    .map(({ machine, written }) => ({ machine, ids: new Set(written) }));
  const lacking = ({ id }: OrderView) => peers.flatMap(({ machine, ids }) => (ids.has(id) ? [] : machine));
  const groups = [...Map.groupBy(pick(view, copy.written), (order) => lacking(order).join(', '))];
  groups.sort(([, [a]], [, [b]]) => lacking(a).length - lacking(b).length);

  return groups.map(([key, orders]) => {
    const count = orders.length;
    const atRisk = orders.filter(({ state }) => state === 'at-risk').length;

    if (key === '') {
      // A deleted order stays on every disk until the deletion is written back.
      const caption = commonCaption(copy, count, peers.length + 1, t);
      return { key, kind: 'common', orders, caption: atRisk > 0 ? `${caption} · ${t.batch.atRisk(atRisk)}` : caption };
    }

    // A disk that can't be read may have them too.
    const isOnlyHere = lacking(orders[0]).length === view.copies.length - 1;
    const where = isOnlyHere ? t.batch.only(count) : t.batch.partial(count, key);
    const isAtStake = isOnlyHere && atRisk > 0;
    const holder = view.copies.find(({ written }) => written.includes(orders[0].id))?.machine;
    return { key, kind: 'apart', holder, orders, caption: isAtStake ? `${where} · ${t.batch.ifDiscarded}` : where };
  });
}

function cacheCaption(copy: CopyView, machine: string, count: number, t: OrderMessages): string {
  // What an unreadable disk lacks is unknown, not nothing.
  if (copy.unreadable) return t.batch.mountedBy(machine);
  return copy.kind === 'shared' ? t.batch.cachedOn(count, machine) : t.batch.cached(count);
}

/** A single user's cache is in the disk's row. Those of several users get a row above it. */
function copyRows(view: OrdersView, copy: CopyView, t: OrderMessages): Row[] {
  const isShared = copy.kind === 'shared';
  const caches = copy.users.map(
    ({ machine, cached }): Batch => ({
      key: `cached ${machine}`,
      kind: 'cached',
      holder: machine,
      caption: cacheCaption(copy, machine, cached.length, t),
      orders: pick(view, cached),
    }),
  );
  const filled = caches.filter(({ orders }) => orders.length > 0);
  const hasMemoryRow = caches.length > 1;

  // The orders of an only copy are all among the unknown ones.
  const resting = pick(view, view.copies.length > 1 ? (copy.dormant ?? []) : []);
  const dormant: Batch = { key: 'dormant', kind: 'dormant', caption: t.batch.dormant(resting.length), orders: resting };
  const onDisk = resting.length > 0 ? [dormant] : writtenBatches(view, copy, t);

  const disk: Row = {
    key: copy.id,
    name: isShared ? t.row.shared : copy.machine,
    subtitle: t.row.disk,
    batches: [...onDisk, ...(hasMemoryRow ? [] : filled)],
    unreadable: resting.length > 0 ? undefined : copy.unreadable && t.unreadable[copy.unreadable],
    copy: copy.id,
  };
  if (!hasMemoryRow) return [disk];
  return [{ key: `memory ${copy.id}`, copy: copy.id, name: t.row.memory, batches: caches }, disk];
}

function missingRows(view: OrdersView, kind: 'lost' | 'unknown', t: OrderMessages): Row[] {
  const missing = view.orders.filter(({ state }) => state === kind);
  if (missing.length === 0) return [];

  const byLoss = Map.groupBy(missing, ({ loss }) => (loss && lossText(loss, t)) ?? t.batch[kind]);
  const groups = kind === 'lost' && byLoss.size <= LOSSES_MAX ? [...byLoss] : [[t.batch[kind], missing] as const];
  const batches = groups.map(([caption, orders]) => ({ key: caption, kind, caption, orders }));
  return [{ key: kind, name: t.row[kind], subtitle: t.row.count(view.costs[kind]), batches }];
}

export const rowsOf = (view: OrdersView, t: OrderMessages): Row[] => [
  ...view.copies.flatMap((copy) => copyRows(view, copy, t)),
  ...missingRows(view, 'unknown', t),
  ...missingRows(view, 'lost', t),
];
