import type { HealthScores } from './score';

export type NoQuorumPolicy = 'stop' | 'freeze' | 'ignore' | 'demote' | 'suicide';

/** The cluster options that concern scheduling, with their defaults filled in. */
export interface ClusterOptions {
  /** All that `crm_config` sets, as written. */
  readonly configured: ReadonlyMap<string, string>;
  /** The policy in force: `suicide` is `stop` where fencing is off or the partition never had quorum. */
  readonly noQuorumPolicy: NoQuorumPolicy;
  readonly symmetricCluster: boolean;
  readonly maintenanceMode: boolean;
  readonly startFailureIsFatal: boolean;
  readonly enableStartupProbes: boolean;
  readonly shutdownLock: boolean;
  /** Seconds; 0 for no limit. */
  readonly shutdownLockLimit: number;
  readonly stonithEnabled: boolean;
  readonly stonithAction: string;
  readonly stonithTimeoutMs: number;
  readonly haveWatchdog: boolean;
  readonly concurrentFencing: boolean;
  readonly startupFencing: boolean;
  /** Seconds. */
  readonly priorityFencingDelay: number;
  readonly stopAllResources: boolean;
  readonly stopOrphanResources: boolean;
  readonly stopOrphanActions: boolean;
  readonly removeAfterStop: boolean;
  readonly nodeHealthStrategy: 'none' | 'migrate-on-red' | 'only-green' | 'progressive' | 'custom';
  readonly nodeHealthBase: number;
  /** What the colours count under the strategy in force. */
  readonly healthScores: HealthScores;
  readonly placementStrategy: 'default' | 'utilization' | 'minimal' | 'balanced';
}
