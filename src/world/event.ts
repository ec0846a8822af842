import type { Millis } from './time';

/** A scheduled event. Payloads are typed by the kernel's `EventMap`. */
export interface PendingEvent {
  readonly time: Millis;
  readonly sequence: number;
  readonly type: string;
  readonly payload: unknown;
  /** At most one event is pending per key; a new one replaces it. */
  readonly key: string | null;
  /** The event is cancelled if this machine loses power. */
  readonly machine: string | null;
  readonly cause: number | null;
}
