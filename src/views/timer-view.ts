import type { Millis } from '../world/time';

/** A running timer. It has no remaining time, so that the view stays the same while the clock advances. */
export interface Timer {
  readonly since: Millis;
  readonly until: Millis;
}
