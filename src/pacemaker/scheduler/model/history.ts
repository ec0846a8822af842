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
  /** `RESOURCE_TASK_INTERVAL`. */
  readonly key: string;
  readonly task: string;
  readonly intervalMs: number;
  /** -1 while the operation is pending. */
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

/** `on-fail`, and two responses that can't be configured. */
export type OnFail =
  | 'ignore'
  | 'demote'
  | 'restart'
  /** Stop it, and keep it off this node. */
  | 'migrate'
  | 'restart-container'
  /** A remote node's connection is lost: fence the node if possible, then connect again. */
  | 'reconnect'
  | 'standby'
  | 'block'
  | 'stop'
  | 'fence';

/**
 * How the configuration differs from what an operation ran with. `reloadable`: only in parameters that the agent can
 * reload, or that a recurring operation takes up when it is scheduled again. `private`: only in parameters that a saved
 * CIB has blanked, which counts as no change. `unknown`: the entry has no digest.
 */
export type DefinitionChange = 'none' | 'private' | 'reloadable' | 'restart' | 'unknown';
