import { isDraft, original } from 'mutative';
import type { PendingEvent } from '../world/event';
import type { Millis } from '../world/time';
import type { World } from '../world/world';
import { withoutDrafts } from './plain';

/**
 * Payload types of all events, by event type. Each layer adds its own by declaration merging:
 * `declare module './events' { interface EventMap { 'corosync.token': { machine: string } } }`.
 */
// biome-ignore lint/suspicious/noEmptyInterface: extended by declaration merging
export interface EventMap {}

export type EventType = keyof EventMap & string;
export type EventHandler<T extends EventType> = (world: World, payload: EventMap[T], event: PendingEvent) => void;
/** One layer's handlers. `simulation/` merges the tables of all layers. */
export type EventHandlers = { [T in EventType]?: EventHandler<T> };

export interface ScheduleOptions {
  /** Replaces the pending event of the same key, if any. */
  key?: string;
  /** The event is cancelled if this machine loses power. */
  machine?: string;
}

/**
 * The event queue without a draft, read-only. Searching a draft would create a draft of each of possibly thousands of
 * events.
 */
export function pendingEvents(world: World): readonly PendingEvent[] {
  const { queue } = world;
  return isDraft(queue) ? (original(queue) as readonly PendingEvent[]) : queue;
}

/** Queues that a running transaction has copied and may therefore mutate. */
const own = new WeakSet<readonly PendingEvent[]>();

/** The transaction's mutable copy of the queue. */
function ownQueue(world: World): PendingEvent[] {
  const present = pendingEvents(world);
  if (own.has(present)) return present as PendingEvent[];
  // `slice` takes ten times as long for a frozen array.
  const copy = [...present];
  own.add(copy);
  world.queue = copy;
  return copy;
}

/** Freezes the queue at the end of a transaction, so that `mutative` doesn't search it for drafts. */
export function closeQueue(world: World): void {
  const present = pendingEvents(world);
  if (own.delete(present)) Object.freeze(present);
}

/** Takes the next event off the queue. */
export function takeEvent(world: World): void {
  ownQueue(world).shift();
}

/** Schedules an event `delay` ms from now. Events at the same time run in the order they were scheduled. */
export function schedule<T extends EventType>(
  world: World,
  delay: Millis,
  type: T,
  payload: EventMap[T],
  options: ScheduleOptions = {},
): void {
  if (!Number.isInteger(delay) || delay < 0) throw new RangeError(`delay must be a whole number of ms, not ${delay}`);
  if (options.key !== undefined) cancelEvent(world, options.key);
  insertEvent(world, {
    time: world.now + delay,
    sequence: world.sequence++,
    type,
    payload: withoutDrafts(payload),
    key: options.key ?? null,
    machine: options.machine ?? null,
    cause: world.cause,
  });
}

/** Inserts an event after all those due at or before its time. */
export function insertEvent(world: World, event: PendingEvent): void {
  const queue = ownQueue(world);
  let low = 0;
  let high = queue.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((queue[middle] as PendingEvent).time > event.time) high = middle;
    else low = middle + 1;
  }
  queue.splice(low, 0, event);
}

/** Removes the pending event of this key. Returns whether there was one. */
export function cancelEvent(world: World, key: string): boolean {
  const at = pendingEvents(world).findIndex((event) => event.key === key);
  if (at < 0) return false;
  ownQueue(world).splice(at, 1);
  return true;
}

/** Removes every pending event that matches. */
export function cancelEvents(world: World, matches: (event: PendingEvent) => boolean): void {
  const left = pendingEvents(world).filter((event) => !matches(event));
  ownQueue(world).splice(0, Number.POSITIVE_INFINITY, ...left);
}

/** Removes every pending event of a machine that has lost power. */
export function cancelMachineEvents(world: World, machine: string): void {
  cancelEvents(world, (event) => event.machine === machine);
}

/** Whether an event of this key is pending. */
export function isPending(world: World, key: string): boolean {
  return pendingEvents(world).some((event) => event.key === key);
}
