import type { Check } from '../check';

export interface Results {
  readonly total: number;
  /** What went wrong, by the name of the case. */
  readonly failures: ReadonlyMap<string, string>;
  /** Every case. The recordings have thousands and name only their failures. */
  readonly names?: readonly string[];
}

/** A runner and a folder of cases outside the repository. Its name is also that of its baseline. */
export interface Suite extends Pick<Check, 'name' | 'command' | 'releaseOnly' | 'needs' | 'unavailable' | 'setUp'> {
  /** The folders and runners that it uses, below the shared folder. */
  readonly covers: readonly string[];
  /** Throws if the output doesn't account for every case, as after a crash. */
  readonly read: (stdout: string) => Results;
}
