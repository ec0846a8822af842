import type { Millis } from './time';

declare module './storage' {
  interface Backings {
    multipath: MultipathMap;
  }
}

/** A multipath device. Its paths are the devices below it, in order of preference. */
export interface MultipathMap {
  wwid: string;
  /** All paths form one group; otherwise each is its own. */
  grouped: boolean;
  /** How long I/O waits while no path works: `no_path_retry`. Null: for ever. */
  patience: Millis | null;
  /** The path selector, if it isn't the default: `round-robin 0`. */
  selector?: string;
  /** Paths that an administrator has failed, or removed from the map. They carry no I/O until they are put back. */
  suspended?: string[];
  removed?: string[];
  /** The path whose group `multipathd switch` has chosen, until the map is reloaded. */
  preferred?: string;
  /** `multipathd disablequeueing` overrides `patience`. */
  queueingDisabled?: true;
  /** The paths that multipathd has marked as failed, and since when all of them have been. */
  failed: string[];
  lostAt?: Millis;
}
