/**
 * `unverified`: the replay earns less than the work shows. `fails-test`: the cluster itself no longer earns its test's points.
 * `other-start`: nothing speaks against the work so far, but the lab's text is now written for other machines.
 */
export type Shortfall = 'unverified' | 'fails-test' | 'other-start';

/** `unknown`: the replay ran out of time. */
export type Finding = Shortfall | 'verified' | 'unknown';

/** What a lab's mark keeps of the latest check. */
export interface RecheckRecord {
  readonly attempt: string;
  readonly finding: Finding;
  /** The goals that were met at any check so far. */
  readonly goals: readonly string[];
  /** The student has closed the notice. */
  readonly isRead?: true;
}
