import type { Element } from '../../../world/xml';

/** Exit statuses of resource agents, by their OCF names. */
export const Exit = {
  Success: 0,
  Error: 1,
  InvalidArguments: 2,
  Unimplemented: 3,
  NoPermission: 4,
  NotInstalled: 5,
  NotConfigured: 6,
  NotRunning: 7,
  Promoted: 8,
  FailedPromoted: 9,
  Degraded: 190,
  DegradedPromoted: 191,
} as const;

/** `op-status`: how the attempt to run the agent ended. */
export const Execution = {
  Pending: -1,
  Done: 0,
  Cancelled: 1,
  TimedOut: 2,
  NotSupported: 3,
  Error: 4,
  HardError: 5,
  FatalError: 6,
  NotInstalled: 7,
  NotConnected: 8,
  Invalid: 9,
  NoFenceDevice: 10,
  NoSecrets: 11,
} as const;

/** One `lrm_rsc_op`. */
export interface HistoryEntry {
  readonly xml: Element;
  readonly id: string;
  /** The operation key, in the form `RESOURCE_TASK_INTERVAL`. */
  readonly key: string;
  readonly task: string;
  readonly intervalMs: number;
  /** The executor's call id; -1 while the operation is pending. */
  readonly callId: number;
  readonly exit: number;
  /** The exit status that the transition expected; null if the entry doesn't say. */
  readonly expected: number | null;
  readonly execution: number;
  /** `last-rc-change`, in Unix seconds. */
  readonly changedAt: number | null;
}

export interface Agent {
  readonly class: string;
  readonly provider: string | null;
  readonly type: string;
}

/** The response to a failure: the `on-fail` values, plus the internal responses `migrate` and `reconnect`. */
export type OnFail =
  | 'ignore'
  | 'demote'
  | 'restart'
  /** Stop the resource and ban it from this node. */
  | 'migrate'
  | 'restart-container'
  /** A remote node's connection is lost: fence the node if possible, then connect again. */
  | 'reconnect'
  | 'standby'
  | 'block'
  | 'stop'
  | 'fence';

/**
 * How the current configuration differs from the one that an operation ran with. `reloadable`: only parameters changed
 * that a reload, or rescheduling a recurring operation, can apply. `private`: only parameters that a sanitized CIB
 * hides differ, which counts as no change. `unknown`: the history entry has no digest.
 */
export type DefinitionChange = 'none' | 'private' | 'reloadable' | 'restart' | 'unknown';
