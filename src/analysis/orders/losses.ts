/** Notices when an order leaves its last copy, and records what caused that. */
import { causesOf } from '../../kernel/history';
import { matchesKind } from '../../kernel/history-kinds';
import { weakMemoizeBy } from '../../kernel/memoize';
import type { HistoryEntry } from '../../world/history';
import type { Order, OrderLoss } from '../../world/orders';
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

function pendingLossOf({ id, pendingLoss }: Order, holders: readonly Holding[], change: Change): OrderLoss | undefined {
  const deleter = holders.flatMap(({ caches }) => caches).find((cache) => cache.isCurrent && !cache.contents.has(id));
  if (deleter) return pendingLoss ?? lossIn(change, 'removed', deleter.machine);

  const victim = holders.every(({ isDiscarding }) => isDiscarding) ? holders[0] : undefined;
  return victim && (pendingLoss ?? lossIn(change, 'discarded', victim.copy.machine));
}

function seenOn(order: Order, machine: string, isWritten: boolean, pendingLoss?: OrderLoss): Order {
  const isSameSighting = order.lastSeen?.machine === machine && order.lastSeen.isWritten === isWritten;
  if (isSameSighting && order.pendingLoss === pendingLoss) return order;
  return { ...order, lastSeen: { machine, isWritten }, pendingLoss, loss: undefined };
}

/** Returns the same order if nothing has happened to it. */
export function trackOrder(order: Order, change: Change): Order {
  const { world, holdings } = change;
  const { id, lastSeen, pendingLoss } = order;

  const holders = holdings.filter(({ written }) => written?.has(id));
  if (holders[0]) return seenOn(order, holders[0].copy.machine, true, pendingLossOf(order, holders, change));
  if (order.loss || holdings.some(({ written }) => !written)) return order;

  const cache = cacheWith(holdings, id);
  if (cache && !lastSeen?.isWritten) return seenOn(order, cache.machine, false);
  if (!lastSeen) return order;

  const overwrite = holdings.some(({ isOverwritten }) => isOverwritten) ? lastOverwrite(world) : undefined;
  const loss = pendingLoss ?? overwrite ?? lossIn(change, 'removed', lastSeen.machine);
  return { ...order, lastSeen: undefined, pendingLoss: undefined, loss };
}
