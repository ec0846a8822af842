import type { DaemonFacts } from './daemons';

/** What differs between the simulated releases of Pacemaker. Code elsewhere reads these facts and never tests a version. */
export interface Release {
  readonly version: string;
  /** Follows the version in `dc-version`. */
  readonly build: string;
  /** The features of the one build that is simulated. Absent if each distribution has a build of its own. */
  readonly features?: string;
  readonly featureSet: string;
  /** The version of the tools' XML output. */
  readonly apiVersion: string;
  readonly cib: CibFacts;
  readonly daemons: DaemonFacts;
}

export interface CibFacts {
  /** The names that `validate-with` may have, oldest first. */
  readonly schemas: readonly string[];
  readonly newestSchema: string;
}
