import type { Millis } from '../../world/time';

export interface Outage {
  readonly from: Millis;
  readonly to: Millis;
  /** It ended although the service wasn't seen to answer again. Set only for display. */
  readonly isUnresolved?: true;
}

/** When something was down. An outage lasts from the first instant at which it is down to the first at which it is up. */
export interface Availability {
  readonly isUp: boolean;
  /** Clients can only ping, but one of the administrator's own agents may run a server. Set only for display. */
  readonly isUnverified?: true;
  /** When the present outage began. Null if there is none: what has never been up has had no outage. */
  readonly downSince: Millis | null;
  /** Those that are over, oldest first. */
  readonly outages: readonly Outage[];
}

const OUTAGES_MAX = 200;

export function nextAvailability(before: Availability | undefined, isUp: boolean, now: Millis): Availability {
  const { downSince = null, outages = [] } = before ?? {};
  if (!isUp) return { isUp, downSince: before?.isUp ? now : downSince, outages };
  const ended = downSince === null ? outages : [...outages, { from: downSince, to: now }].slice(-OUTAGES_MAX);
  return { isUp, downSince: null, outages: ended };
}
