/** Notices when an order leaves its last copy, and records what caused that. */
import { causesOf } from '../../kernel/history';
import { matchesKind } from '../../kernel/history-kinds';
import { weakMemoizeBy } from '../../kernel/memoize';
import type { HistoryEntry } from '../../world/history';
import type { Order, OrderLoss, Sighting } from '../../world/orders';
import type { World } from '../../world/world';
import { cacheWith, type Holding } from './holdings';

/** One change of the world. `cause` is the id of the history entry behind it, if that is known. */
export interface Change {
  readonly world: World;
  readonly cause: number | null;
  readonly holdings: readonly Holding[];
}

/** The command or fault at the start of an entry's chain of causes. */
const originOf = weakMemoizeBy((world: World, id: number | null): HistoryEntry | undefined => {
  const origin = id === null ? undefined : causesOf(world, id).at(-1);
  return origin && matchesKind(origin.kind, ['command.typed', 'fault.*', 'power.*', 'link.unplugged', 'link.plugged'])
    ? origin
    : undefined;
}, String);

const lossIn = ({ world, cause }: Change, how: OrderLoss['how'], machine: string): OrderLoss => ({
  time: world.now,
  how,
  machine,
  cause: originOf(world, cause),
});

/** The write that tears a disk is an ordinary one. The cause is whatever let two machines mount the disk. */
export function lastOverwrite(world: World): OrderLoss | undefined {
  const tear = world.history.findLast(({ kind }) => kind === 'filesystem.torn');
  if (!tear?.machine) return undefined;

  const mount = world.history.findLast(({ kind, id }) => kind === 'danger.mounted-twice' && id < tear.id);
  return { time: tear.time, how: 'overwritten', machine: tear.machine, cause: originOf(world, mount?.id ?? null) };
}

const cachesOf = (holdings: readonly Holding[]) => holdings.flatMap(({ caches }) => caches);

/** The machine that has deleted an order in its cache. A stale cache may never have had it. */
function deleterOf({ id, lastSeen, pendingLoss }: Order, caches: Holding['caches']): string | undefined {
  const hadIt = (machine: string) =>
    lastSeen?.staleCaches?.includes(machine) || (pendingLoss?.how === 'removed' && pendingLoss.machine === machine);

  return caches.find(({ contents, isCurrent, machine }) => !contents.has(id) && (isCurrent || hadIt(machine)))?.machine;
}

function pendingLossOf(order: Order, holders: readonly Holding[], change: Change): OrderLoss | undefined {
  // A second writer can put a deleted order back on the disk, until the deleter's next write.
  const isTorn = holders.some(({ isOverwritten }) => isOverwritten);
  const pendingLoss = isTorn && order.loss?.how === 'removed' ? order.loss : order.pendingLoss;

  const writers = cachesOf(holders).filter(({ isReadOnly }) => !isReadOnly);
  const deleter = deleterOf({ ...order, pendingLoss }, writers);
  if (deleter) return pendingLoss ?? lossIn(change, 'removed', deleter);

  const victim = holders.every(({ isDiscarding }) => isDiscarding) ? holders[0] : undefined;
  return victim && (order.pendingLoss ?? lossIn(change, 'discarded', victim.copy.machine));
}

function sightingOf(id: string, machine: string, isWritten: boolean, holdings: readonly Holding[]): Sighting {
  const staleCaches = holdings
    .filter(({ isOverwritten }) => isOverwritten)
    .flatMap(({ caches }) => caches.filter(({ contents }) => contents.has(id)).map((cache) => cache.machine));

  return { machine, isWritten, ...(staleCaches.length > 0 && { staleCaches }) };
}

function seen(order: Order, sighting: Sighting, pendingLoss?: OrderLoss): Order {
  const { lastSeen } = order;
  const isSameSighting =
    lastSeen?.machine === sighting.machine &&
    lastSeen.isWritten === sighting.isWritten &&
    lastSeen.staleCaches?.join() === sighting.staleCaches?.join();

  if (isSameSighting && order.pendingLoss === pendingLoss) return order;
  return { ...order, lastSeen: sighting, pendingLoss, loss: undefined };
}

function lossOf(order: Order, lastSeen: Sighting, change: Change): OrderLoss {
  const { world, holdings } = change;
  if (order.pendingLoss) return order.pendingLoss;

  const torn = holdings.filter(({ isOverwritten }) => isOverwritten);
  const deleter = deleterOf(order, cachesOf(torn));
  if (deleter) return lossIn(change, 'removed', deleter);

  const overwrite = torn.length > 0 ? lastOverwrite(world) : undefined;
  return overwrite ?? lossIn(change, 'removed', lastSeen.machine);
}

/** Returns the same order if nothing has happened to it. */
export function trackOrder(order: Order, change: Change): Order {
  const { holdings } = change;
  const { id, lastSeen } = order;

  const holders = holdings.filter(({ written }) => written?.has(id));
  if (holders[0])
    return seen(order, sightingOf(id, holders[0].copy.machine, true, holdings), pendingLossOf(order, holders, change));
  if (holdings.some(({ written }) => !written)) return order;

  // A lost order can linger in a stale cache. In a current one, someone has put it back.
  const cache = cacheWith(holdings, id);
  if (order.loss && !cache?.isCurrent) return order;
  if (cache && !lastSeen?.isWritten) return seen(order, sightingOf(id, cache.machine, false, holdings));
  if (!lastSeen) return order;

  return { ...order, lastSeen: undefined, pendingLoss: undefined, loss: lossOf(order, lastSeen, change) };
}
