/** How status displays word and lay out what they show. */
export interface DisplayFacts {
  /** The names of agents' exit statuses. */
  readonly exits: Readonly<Record<number, string>>;
  readonly unknownExit: string;
  /** The names of operations' execution statuses, by `op-status`. */
  readonly statuses: Readonly<Record<string, string>>;
  /** Whether a minute is written `1m` instead of `60s`, and likewise for the other units. */
  readonly wholeUnits: boolean;
  /** Whether resources in maintenance are marked as such instead of as unmanaged. */
  readonly marksMaintenance: boolean;
  /** Whether every kind of resource shows its description, in parentheses, instead of primitives only. */
  readonly describesAll: boolean;
  /** Whether pacemakerd's state is part of the summary, with the local node, instead of a line above it. */
  readonly launcherInSummary: boolean;
  /** Whether XML output counts only the members of a group that pass the filters. */
  readonly countsShownMembers: boolean;
  /** Separates a ticket from its state. */
  readonly ticketSeparator: string;
  /** The function names that begin the lines of `crm_simulate -s` and `-U`. */
  readonly scorePrefixes: Readonly<Record<'primitive' | 'group' | 'clone' | 'bundle' | 'utilization', string>>;
  /** Ends the line about the promotion score of an instance that has no node. */
  inactivePromotion(score: string): string;
}
