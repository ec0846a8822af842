import type { HealthScores } from './score';

export type NoQuorumPolicy = 'stop' | 'freeze' | 'ignore' | 'demote' | 'suicide';

/** The cluster options that concern scheduling, with their defaults filled in. */
export interface ClusterOptions {
  /** All properties set in `crm_config`, unparsed. */
  readonly configured: ReadonlyMap<string, string>;
  /** The policy in force: `suicide` is `stop` where fencing is off or the partition never had quorum. */
  readonly noQuorumPolicy: NoQuorumPolicy;
  readonly symmetricCluster: boolean;
  readonly maintenanceMode: boolean;
  readonly startFailureIsFatal: boolean;
  readonly enableStartupProbes: boolean;
  readonly shutdownLock: boolean;
  /** shutdown-lock-limit in seconds; 0 means no limit. */
  readonly shutdownLockLimit: number;
  readonly stonithEnabled: boolean;
  readonly stonithAction: string;
  readonly stonithTimeoutMs: number;
  readonly haveWatchdog: boolean;
  readonly concurrentFencing: boolean;
  readonly startupFencing: boolean;
  /** priority-fencing-delay in seconds. */
  readonly priorityFencingDelay: number;
  readonly stopAllResources: boolean;
  readonly stopOrphanResources: boolean;
  readonly stopOrphanActions: boolean;
  readonly removeAfterStop: boolean;
  readonly nodeHealthStrategy: 'none' | 'migrate-on-red' | 'only-green' | 'progressive' | 'custom';
  readonly nodeHealthBase: number;
  /** The scores of green, yellow and red under the current node-health-strategy. */
  readonly healthScores: HealthScores;
  readonly placementStrategy: 'default' | 'utilization' | 'minimal' | 'balanced';
}
