/** Where the releases' schedulers read a CIB or decide differently. */
export interface SchedulerFacts {
  /** The values of `no-quorum-policy` that make a partition fence itself. Displays show the first. */
  readonly selfFencingPolicies: readonly [string, ...string[]];
  /** The cluster properties of this release that are not simulated, separated by spaces. */
  readonly unsimulatedProperties: string;
  /** The default of `concurrent-fencing`. */
  readonly concurrentFencing: boolean;
  /** Whether `globally-unique` defaults to true for a clone with several instances per node. */
  readonly uniqueByNodeMax: boolean;
  /** Whether a negative `migration-threshold` counts as 1 instead of as the default. */
  readonly negativeThresholdIsOne: boolean;
  /** Whether `crm_simulate` records results as the cluster does: with their node, and with INFINITY for fatal failures. */
  readonly faithfulSimulation: boolean;
  /** Whether the `cancel` entries that `crm_simulate` records are ignored instead of making a resource active. */
  readonly ignoresCancel?: true;
  /** Whether a primitive's mandatory colocations, in both directions, are applied before its optional ones. */
  readonly mandatoryFirst: boolean;
  /** Whether the colocations of a group's members also count as the group's own. */
  readonly membersBindGroup: boolean;
  /** Whether the weights along a chain of colocations multiply, instead of only their signs. */
  readonly chainsWeights: boolean;
  /** Whether a primary makes way for an anti-colocated dependent that has only one node, unless it is too sticky. */
  readonly yieldsToAntiColocated: boolean;
  /** Whether a clone's instances always inherit all its colocations, and only once. */
  readonly instancesInheritAll: boolean;
  /** Whether an instance keeps its node as long as other instances are left for the nodes that score higher. */
  readonly keepsSurplusInstances: boolean;
  /** The promotion score of an instance that has no node. */
  readonly inactivePromotionScore: number;
}
