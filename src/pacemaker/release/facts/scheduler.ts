/** Where the releases' schedulers read a CIB or decide differently. */
export interface SchedulerFacts {
  /** The values of `no-quorum-policy` that make a partition fence itself. Displays show the first. */
  readonly selfFencingPolicies: readonly [string, ...string[]];
  /** The default of `concurrent-fencing`. */
  readonly concurrentFencing: boolean;
  /** Whether `globally-unique` defaults to true for a clone with several instances per node. */
  readonly uniqueByNodeMax: boolean;
  /** Whether `crm_simulate` records results as the cluster does: with their node, and with INFINITY for fatal failures. */
  readonly faithfulSimulation: boolean;
}
