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
  /** The paths that multipathd has marked as failed, and since when all of them have been. */
  failed: string[];
  lostAt?: Millis;
}
