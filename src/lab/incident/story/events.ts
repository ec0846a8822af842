/** The events that a story consists of, as data. Nodes have their full names, and times are Unix ms. */

import type { Change } from '../../../pacemaker/scheduler/graph/changes';
import type { FencingCause } from '../../../pacemaker/scheduler/plan/action';
import type { Translated } from '../../format/schema';

export interface FailedOperation {
  readonly resource: string;
  readonly node: string;
  /** A monitor without an interval is `probe`. */
  readonly operation: string;
  readonly timedOut: boolean;
  /** The configured timeout; null if it is unknown. */
  readonly timeoutMs: number | null;
  /** In Pacemaker's words: `not running`, `error`. */
  readonly result: string;
  /** What the agent said; '' when nothing. */
  readonly reason: string;
}

interface Timed {
  time: number;
}

export interface FailureEvent extends Timed, FailedOperation {
  readonly kind: 'failure';
}

export interface FencingEvent extends Timed {
  readonly kind: 'fencing';
  readonly node: string;
  action: string;
  /** `client`: a program other than the controller asked for it. `logged`: only the log's words are known. */
  cause: FencingCause['kind'] | 'client' | 'logged';
  /** The resource that the cause names, the client, or the log's words. */
  about: string | null;
  failure: FailedOperation | null;
  /**
   * - `done`: the logs report success, or a later input shows the node cleanly down.
   * - `confirmed`: an administrator has declared the node down.
   * - `returned`: the node is a member again, and nothing shows what came between.
   * - `unconfirmed`: the files end without a result.
   * - `no-quorum`, `no-fencing`: the cluster could not even try.
   */
  outcome: 'done' | 'confirmed' | 'failed' | 'returned' | 'unconfirmed' | 'no-quorum' | 'no-fencing';
  /** The DC that decided it. */
  readonly decidedBy: string | null;
  /** For a lost node, what its own log shows: that it ran on without the others, or nothing at all. */
  ownLog: 'cut-off' | 'silent' | null;
  /** The node that carried it out. */
  by: string | null;
  /** When it succeeded, according to the logs. */
  doneAt: number | null;
  /** The time of the first input in which the node is clean again. */
  cleanAt: number | null;
  failedAttempts: number;
  /** Why the last attempt failed. */
  error: string | null;
}

export interface NodeEvent extends Timed {
  readonly kind: 'node';
  readonly node: string;
  readonly change:
    | 'lost'
    | 'shutdown'
    | 'left'
    | 'joined'
    | 'standby'
    | 'standby-on-fail'
    | 'unstandby'
    | 'maintenance'
    | 'unmaintenance'
    | 'dc';
  /** For a loss: the node that noticed it. */
  readonly seenBy: string | null;
  /** The time of the input before, in which it was not so yet; null if it was so from the first input. */
  readonly after: number | null;
}

export interface QuorumEvent extends Timed {
  readonly kind: 'quorum';
  readonly isQuorate: boolean;
  readonly members: readonly string[];
  /** `no-quorum-policy`; null if only the logs tell of it. */
  readonly policy: string | null;
}

/** What the scheduler decided for those parts of one resource that share a fate. */
export interface Decision {
  readonly verb: Change['verb'];
  readonly resources: readonly string[];
  readonly from: string | null;
  readonly to: string | null;
  /** It is needed, but cannot be carried out. */
  readonly isBlocked: boolean;
  /** What follows "because". */
  readonly reason: Translated | null;
}

export interface ActionEvent extends Timed, Decision {
  readonly kind: 'action';
  /** `abandoned`: a later input decided otherwise first. `planned`: the files end without a result. */
  outcome: 'done' | 'abandoned' | 'planned';
  doneAt: number | null;
}

export interface ResourceEvent extends Timed {
  readonly kind: 'resource';
  readonly resource: string;
  readonly change: 'threshold' | 'multiple-active' | 'cleared' | 'idle' | 'disabled';
  readonly nodes: readonly string[];
  readonly threshold: number | null;
  /** For a resource that doesn't run or is left alone: the Why sentence. */
  readonly why: Translated | null;
}

export interface SettingChange {
  /** In the manner of pcs: `ledger op stop timeout`. */
  readonly setting: string;
  /** Null where it isn't set. */
  readonly before: string | null;
  readonly after: string | null;
}

export interface ConfigurationEvent extends Timed {
  readonly kind: 'configuration';
  readonly changes: readonly SettingChange[];
  /** The node on which the last of them was made. */
  readonly origin: string | null;
}

export type StoryEvent =
  | FailureEvent
  | FencingEvent
  | NodeEvent
  | QuorumEvent
  | ActionEvent
  | ResourceEvent
  | ConfigurationEvent;
