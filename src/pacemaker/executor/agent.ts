import type { EventMap, EventType } from '../../kernel/events';
import type { Machine } from '../../world/machine';
import type { Millis } from '../../world/time';
import type { World } from '../../world/world';

/** OCF exit codes. */
export const OCF = {
  ok: 0,
  error: 1,
  invalidParameter: 2,
  unimplemented: 3,
  insufficientPrivileges: 4,
  notInstalled: 5,
  notConfigured: 6,
  notRunning: 7,
  promoted: 8,
  failedPromoted: 9,
} as const;

/** The umask of Pacemaker's daemons, which their agents inherit. */
export const DAEMON_UMASK = 0o026;

/** The inputs to one invocation of an agent. */
export interface AgentCall {
  /** Drafts of the world and the machine, which the agent modifies to simulate its effects. */
  world: World;
  machine: Machine;
  resource: { id: string; class: string; provider: string | null; type: string };
  /** The agent action, such as `start`, `stop`, `monitor` or `promote`. */
  action: string;
  /** The operation's interval; 0 for probes and other non-recurring operations. */
  intervalMs: number;
  /** The executor's call id for this operation. */
  callId: number;
  /** Instance parameters and CRM_meta_… variables. */
  parameters: Readonly<Record<string, string>>;
  /** Storage that the agent may use between `begin` and `finish`. */
  scratch: Record<string, string>;
  /** Receives the agent's log lines when it is run by hand. If absent, they go to the journal. */
  log?: (line: string) => void;
  /** Whether the agent is run by hand on a terminal, where its log lines have no timestamp. */
  atTerminal?: boolean;
  /** Whether `log` also receives a trace of the agent's checks. */
  showsTrace?: boolean;
  /** For fence agents: the event to schedule when an asynchronous action completes. */
  ready?: AgentReady;
}

/** An event to be scheduled later. It replaces any pending event with the same `key`. */
export type AgentReady = {
  readonly [T in EventType]: { readonly type: T; readonly payload: EventMap[T]; readonly key?: string };
}[EventType];

export interface AgentResult {
  /** OCF exit code. */
  rc: number;
  /** The ocf-exit-reason, shown as `exit-reason`. */
  reason?: string;
  /** The agent's stderr. Defaults to the `ocf-exit-reason:` line. */
  output?: string;
  /** The agent's stdout, such as a fence agent's list or metadata, or the output of commands that it ran. */
  stdout?: string;
  /** The execution status (`op-status`), if the agent did not exit normally. Defaults to done. */
  status?: number;
}

/**
 * A simulated agent. The executor calls `begin`, waits for the returned duration and calls `finish`, which returns a
 * result or asks to be called again. `finish` is not called for an action that times out.
 */
export interface AgentBehaviour {
  /**
   * Starts the action and returns its duration. After `asynchronous`, completion is signaled by calling
   * `operationReady` or scheduling the call's `ready` event.
   */
  begin(call: AgentCall): Millis | 'asynchronous';
  finish(call: AgentCall): AgentResult | { again: Millis };
  /** Called when the action times out or is canceled. Returns any exit reason that the agent has written so far. */
  abandon?(call: AgentCall): string | undefined;
  /** Puts the resource into a recorded role at once, for a rehearsal. Needed if a start alone doesn't. */
  resume?(call: AgentCall, isPromoted: boolean): void;
  /** Whether the agent's monitor result can change while the world does not, so that its runs must never be skipped. */
  isVolatile?(machine: Machine, agent: { type: string }, parameters: Readonly<Record<string, string>>): boolean;
}

/** Finds the agent for a class, provider and type. Returns undefined if it is not installed on the machine. */
export type AgentFinder = (
  machine: Machine,
  agent: { class: string; provider: string | null; type: string },
) => AgentBehaviour | undefined;

/** The parts of an agent's metadata that affect operation digests and reloads. */
export interface AgentDigestFacts {
  /** The parameters whose change requires a restart instead of a reload; null if the agent does not support reload. */
  restart: readonly string[] | null;
  /** Whether the agent advertises `reload-agent`. If not, it is asked to `reload` instead. */
  hasReloadAgent?: boolean;
  /** The parameters that hold secrets, such as passwords. */
  secret: readonly string[];
}

export type AgentFacts = (agent: { class: string; provider: string | null; type: string }) => AgentDigestFacts;

/** Finds the fence agent that is installed as the program `type` on a machine. */
export type FenceAgentFinder = (machine: Machine, type: string) => FenceAgent | undefined;

/** A fence agent, with the action metadata that the fencer needs. */
export interface FenceAgent extends AgentBehaviour {
  /** The actions that the agent supports. If absent, it supports all of them. */
  readonly actions?: readonly string[];
  /** The actions that must run on the target node itself (`on_target`). */
  readonly onTarget?: readonly string[];
  /** Set for an administrator's own script, whose parameters are known only by running its `metadata` action. */
  readonly isScript?: true;
}

/** The agents available to a cluster, supplied by the `agents/` layer. */
export interface Agents {
  /** Finds the agents that the executor runs, including those that start and monitor stonith resources. */
  readonly find: AgentFinder;
  readonly facts: AgentFacts;
  /** Finds the agents that the fencer runs for actions such as `off`, `reboot` and `list`. */
  readonly fence: FenceAgentFinder;
}
