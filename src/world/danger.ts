/** State of the safety watchers (faults/watchers). Absent until they have something to track. */
export interface Watch {
  /** Machines on which each resource was started and hasn't been stopped, by cluster and resource. */
  active: Record<string, string[]>;
  /** Violations that are still in effect. */
  standing: Danger[];
}

/** A violation of cluster safety, such as a resource active on two nodes. */
export interface Danger {
  readonly kind: 'two-partitions' | 'active-twice' | 'mounted-twice' | 'ticket-twice';
  /** The cluster, resource, disk or ticket concerned. Identifies the violation among those of its kind. */
  readonly what: string;
  readonly machines: readonly string[];
  /** Id of the history entry that reported it. */
  readonly entry: number;
}
