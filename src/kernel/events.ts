import { isDraft, original } from 'mutative';
import type { PendingEvent } from '../world/event';
import type { Millis } from '../world/time';
import type { World } from '../world/world';
import { withoutDrafts } from './plain';

/**
 * Payload types of all events, by event type. A room adds its own by declaration merging:
 * `declare module './events' { interface EventMap { 'corosync.token': { machine: string } } }`.
 */
// biome-ignore lint/suspicious/noEmptyInterface: filled by the rooms
export interface EventMap {}

export type EventType = keyof EventMap & string;
export type EventHandler<T extends EventType> = (world: World, payload: EventMap[T], event: PendingEvent) => void;
/** The handlers of one room. All rooms' tables are joined in `simulation/`. */
export type EventHandlers = { [T in EventType]?: EventHandler<T> };

export interface ScheduleOptions {
  /** Replaces the pending event of the same key, if any. */
  key?: string;
  /** Machine whose power this event depends on. */
  machine?: string;
}

/**
 * The queue as a plain value. It is never changed in place: a search through a draft of it would make a draft of each
 * event, and there may be thousands.
 */
export function pendingEvents(world: World): readonly PendingEvent[] {
  const { queue } = world;
  return isDraft(queue) ? (original(queue) as readonly PendingEvent[]) : queue;
}

/** Queues that the running transactions have made for themselves. */
const own = new WeakSet<readonly PendingEvent[]>();

/** The transaction's own copy of the queue, to be changed. */
function ownQueue(world: World): PendingEvent[] {
  const present = pendingEvents(world);
  if (own.has(present)) return present as PendingEvent[];
  // `slice` takes ten times as long for a frozen array.
  const copy = [...present];
  own.add(copy);
  world.queue = copy;
  return copy;
}

/** Ends the changes of a transaction: frozen, the queue isn't searched for drafts. */
export function closeQueue(world: World): void {
  const present = pendingEvents(world);
  if (own.delete(present)) Object.freeze(present);
}

/** Takes the next event off the queue. */
export function takeEvent(world: World): void {
  ownQueue(world).shift();
}

/** Adds an event `delay` ms from now. Same time: in the order of scheduling. */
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

/** Puts an event behind those that are due before it or at the same time. */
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

/** Removes every pending event that fits. */
export function cancelEvents(world: World, fits: (event: PendingEvent) => boolean): void {
  const left = pendingEvents(world).filter((event) => !fits(event));
  ownQueue(world).splice(0, Number.POSITIVE_INFINITY, ...left);
}

/** Removes every pending event of a machine: its power is gone. */
export function cancelMachineEvents(world: World, machine: string): void {
  cancelEvents(world, (event) => event.machine === machine);
}

/** Whether an event of this key is pending. */
export function isPending(world: World, key: string): boolean {
  return pendingEvents(world).some((event) => event.key === key);
}
