import type { PacemakerDaemon } from '../../../world/pacemaker';

/** What the daemons of a release write into the CIB's status section and into their logs. */
export interface DaemonFacts {
  /** The value of a cluster node's `in_ccm` from the Unix time `since` on. */
  readonly membership: (isMember: boolean, since: number) => string;
  /** The same for `crmd`. */
  readonly controllerState: (isOnline: boolean, since: number) => string;
  /** The `crm-debug-origin` of an operation's result, and of the whole history that a joining node sends. */
  readonly origins: { readonly result: string; readonly history: string };
  /** The `update-client` of a change. */
  readonly updateClient: (writer: { readonly user: string; readonly client: string }) => string;
  /** The lines that the release logs for a message, which the daemons compose in the words of 2.1.5. */
  readonly reword: (daemon: PacemakerDaemon | 'pacemakerd', text: string) => readonly string[];
  /** Once a scheduler process has met a configuration error, it calculates every transition "with errors". */
  readonly remembersConfigurationErrors: boolean;
  /**
   * The DC overlooks a monitor's later results while the transition that started it runs. Such a failure is not counted,
   * and nothing is recovered until the scheduler runs for another reason. Recorded with 2.1.5 only.
   */
  readonly overlooksConfirmedMonitors: boolean;
}
