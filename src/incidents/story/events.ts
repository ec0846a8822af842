/** The events that a story consists of, as data. Nodes have their full names, and times are Unix ms. */

import type { Change } from '../../pacemaker/scheduler/graph/changes';
import type { FencingCause } from '../../pacemaker/scheduler/plan/action';
import type { Translated } from '../../text/translated';
import type { Source } from '../evidence/source';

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
  /** The result that the DC expected; null if nothing tells. */
  readonly expected: string | null;
  /** What the agent said; '' when nothing. */
  readonly reason: string;
}

interface Timed {
  time: number;
  readonly sources: Source[];
}

export interface FailureEvent extends Timed, FailedOperation {
  readonly kind: 'failure';
}

/** One run of the scheduler finds that a node has to be fenced. */
export interface FenceNeed extends Pick<FencingEvent, 'node' | 'action' | 'cause' | 'about' | 'failure'> {
  /** Why the cluster cannot even try. */
  readonly obstacle: 'no-quorum' | 'no-fencing' | null;
}

/** What one fence device did for one fencing. */
export interface DeviceResult {
  readonly device: string;
  /** In the fencing topology; null if that is unknown or there is none. */
  readonly level: number | null;
  failures: number;
  /** What its agent printed at the last failure. */
  error: string | null;
  hasSucceeded: boolean;
  /** How often it carried the fencing out, if more than once. */
  successes?: number;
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
   * - `refuted`: the same, but the node's own log goes on.
   * - `returned`: the node is a member again, and nothing shows what came between.
   * - `unconfirmed`: the files end without a result.
   * - `no-quorum`, `no-fencing`: the cluster could not even try.
   */
  outcome: 'done' | 'confirmed' | 'refuted' | 'failed' | 'returned' | 'unconfirmed' | 'no-quorum' | 'no-fencing';
  /** The DC that decided it. */
  decidedBy: string | null;
  /** For a lost node, what its own log shows: that it ran on without the others, or nothing at all. */
  ownLog: 'cut-off' | 'silent' | null;
  /** When a lost node became a member again, only to drop out once more as the fencing was carried out. */
  rejoinedAt?: number;
  /** The node that carried it out. */
  by: string | null;
  /** When it succeeded, according to the logs. */
  doneAt: number | null;
  /** The time of the first input in which the node is clean again. */
  cleanAt: number | null;
  failedAttempts: number;
  /** Why the last attempt failed. */
  error: string | null;
  readonly devices: DeviceResult[];
}

export interface NodeEvent extends Timed {
  readonly kind: 'node';
  readonly node: string;
  readonly change:
    | 'lost'
    | 'shutdown'
    | 'left'
    | 'joined'
    | 'booted'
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
  /** For a loss: when corosync's token had stopped, if the logs tell. */
  readonly silentAt?: number;
  /** For a loss: the node carried on with the others, and it was `seenBy` that was cut off. */
  readonly isMinorityView?: boolean;
  /** For a node that was lost or left: the logs say that the node was the DC. */
  readonly wasDc?: boolean;
  /** For a node that left: corosync says that it was told to stop there. */
  readonly isOnRequest?: boolean;
}

/** Trouble in the cluster layer. It is a near miss unless a node is lost with it. */
export interface CorosyncEvent extends Timed {
  readonly kind: 'corosync';
  readonly node: string;
  readonly change: 'token-late' | 'token-lost' | 'stalled' | 'link-down' | 'qdevice-lost';
  /** For how long; null if that is unknown, or if the link stayed down. */
  readonly ms: number | null;
  /** For a link: its number, and the node at its other end. */
  readonly link: { readonly number: string; readonly peer: string } | null;
}

export interface DaemonEvent extends Timed {
  readonly kind: 'daemon';
  readonly node: string;
  readonly daemon: string;
  /** As logged: `terminated with signal 9`. */
  readonly how: string;
}

/** A change of a transient node attribute. Only those that led to a decision are told. */
export interface AttributeEvent extends Timed, SettingChange {
  readonly kind: 'attribute';
  readonly node: string;
}

export interface QuorumEvent extends Timed {
  readonly kind: 'quorum';
  readonly isQuorate: boolean;
  readonly members: readonly string[];
  /** `no-quorum-policy`; null if only the logs tell of it. */
  readonly policy: string | null;
  /** The partition has had no quorum since it formed, as when a cluster starts. */
  readonly isStartUp: boolean;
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
  /**
   * - `done`: a result in the logs or in an input's history shows it.
   * - `abandoned`: a later run of the scheduler decided otherwise, and nothing shows it done.
   * - `planned`: the files end without a result.
   */
  outcome: 'done' | 'abandoned' | 'planned';
  doneAt: number | null;
  /** Its end is only implied by a later line, so it may have been well before `doneAt`. */
  readonly isEndImplied?: true;
  /** It is what the scheduler would do with a saved CIB. */
  readonly isHypothetical: boolean;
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
  /** The name of the parameter or attribute; null if the value is part of the configuration's structure. */
  readonly parameter: string | null;
}

export interface ConfigurationEvent extends Timed {
  readonly kind: 'configuration';
  /** Empty if a log shows only that the configuration was replaced. */
  readonly changes: readonly SettingChange[];
  /** The node on which the last of them was made. */
  readonly origin: string | null;
  /** Only a log tells of it, so the earlier values are unknown. */
  readonly isLogged: boolean;
}

export type StoryEvent =
  | FailureEvent
  | FencingEvent
  | NodeEvent
  | CorosyncEvent
  | DaemonEvent
  | AttributeEvent
  | QuorumEvent
  | ActionEvent
  | ResourceEvent
  | ConfigurationEvent;

export const ofKind = <Event extends StoryEvent, Kind extends StoryEvent['kind']>(
  events: readonly Event[],
  kind: Kind,
) => events.filter((event): event is Event & Extract<StoryEvent, { kind: Kind }> => event.kind === kind);

/** Corosync logs a stall only when it is over. */
export const beginningOf = (event: StoryEvent): number =>
  event.time - (event.kind === 'corosync' && event.change === 'stalled' ? (event.ms ?? 0) : 0);

export const isAttempted = ({ outcome }: FencingEvent): boolean => outcome !== 'no-quorum' && outcome !== 'no-fencing';
