import type { Millis } from './time';

declare module './storage' {
  interface Backings {
    multipath: MultipathMap;
  }
}

/** One disk that is reached by several paths: the devices below it, in the order of preference. */
export interface MultipathMap {
  wwid: string;
  /** All paths form one group; otherwise each is its own. */
  grouped: boolean;
  /** How long I/O waits while no path works: `no_path_retry`. Null: for ever. */
  patience: Millis | null;
  /** The paths that multipathd has found dead, and since when all are. */
  failed: string[];
  lostAt?: Millis;
}
