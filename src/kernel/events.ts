import type { PendingEvent } from '../world/event';
import type { Millis } from '../world/time';
import type { World } from '../world/world';
import { assignPlain, fieldsOf, withoutDrafts } from './plain';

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
  return fieldsOf(world).queue;
}

/** The queue that the running transaction has copied and may therefore mutate. */
let own: PendingEvent[] | null = null;

/** The transaction's mutable copy of the queue. */
function ownQueue(world: World): PendingEvent[] {
  const present = pendingEvents(world);
  if (present !== own) {
    own = present.slice();
    assignPlain(world, 'queue', own);
  }
  return own as PendingEvent[];
}

/** Called before and after a transaction: a queue that is part of a world must be copied before it is changed. */
export function closeQueue(): void {
  own = null;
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
