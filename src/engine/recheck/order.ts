import type { LabFiles } from '../../lab/format/files';
import type { World } from '../../world/world';
import type { ExamResult, LabSummary } from '../ports';
import type { Moment } from '../replay/input-log';

/** The work to check, as plain data for another worker. */
export interface RecheckOrder {
  readonly world: World;
  readonly closedWorld: World;
  readonly moment: Moment;
  /** The stored result of the lab's test, if that is to be checked too. */
  readonly test: ExamResult | null;
  /** Every version of an imported lab, since the work may have begun in another one. */
  readonly versions: readonly { readonly summary: LabSummary; readonly files: LabFiles }[];
}

/**
 * `unverified`: the replay earns less than the work shows. `fails-test`: the cluster itself no longer earns its test's points.
 * `other-start`: the work is verified so far, but the lab's text is now written for other machines.
 */
export type Shortfall = 'unverified' | 'fails-test' | 'other-start';

/** `unknown`: the replay ran out of time. */
export type Finding = Shortfall | 'verified' | 'unknown';

/** Checks work outside the engine's thread. Once `signal` is aborted, it need not answer. */
export type Rechecker = (order: RecheckOrder, signal: AbortSignal) => Promise<Finding>;

/** What a lab's mark keeps of the latest check. */
export interface RecheckRecord {
  readonly attempt: string;
  readonly finding: Finding;
  /** The goals that were met at any check so far. */
  readonly goals: readonly string[];
  /** The student has closed the notice. */
  readonly isRead?: true;
}
