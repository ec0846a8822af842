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

/** Under which file mode mask pacemaker's daemons, and so their agents, make files. */
export const DAEMON_UMASK = 0o026;

/** Everything an agent is told when an action is to be done. */
export interface AgentCall {
  /** Drafts: the agent changes the machine as the real one would. */
  world: World;
  machine: Machine;
  resource: { id: string; class: string; provider: string | null; type: string };
  /** `start`, `stop`, `monitor`, `promote` … */
  action: string;
  /** 0 for a probe and for everything that doesn't recur. */
  intervalMs: number;
  /** The executor's number for this operation. */
  callId: number;
  /** Instance parameters and CRM_meta_… variables. */
  parameters: Readonly<Record<string, string>>;
  /** Free for the agent between `begin` and `finish`. */
  scratch: Record<string, string>;
  /** Takes the lines that the agent logs, where it is run by hand. Absent: they go to the journal. */
  log?: (line: string) => void;
  /** It is run by hand with a terminal as its input: its lines carry no time. */
  atTerminal?: boolean;
  /** For fence agents: the event that tells who called when an asynchronous one is through. */
  ready?: AgentReady;
}

/** An event without its time. `key`: it takes the place of the pending one with that key. */
export type AgentReady = {
  readonly [T in EventType]: { readonly type: T; readonly payload: EventMap[T]; readonly key?: string };
}[EventType];

export interface AgentResult {
  /** OCF exit code. */
  rc: number;
  /** The ocf-exit-reason, shown as `exit-reason`. */
  reason?: string;
  /** What it wrote to its error stream; default: the exit reason as agents write it. */
  output?: string;
  /** What it printed: a fence agent's list or metadata, the output of the tools that a resource agent runs. */
  stdout?: string;
  /** How the execution ended (`op-status`), where the agent didn't end by itself. Default: done. */
  status?: number;
}

/**
 * What a resource agent does. The executor calls `begin`, waits for the time it gives, and calls `finish`, which
 * answers with the result or asks to be called again. An action that takes longer than its timeout is never finished.
 */
export interface AgentBehaviour {
  /** `asynchronous`: somebody calls the executor's `operationReady`, or schedules the call's `ready`, when it is through. */
  begin(call: AgentCall): Millis | 'asynchronous';
  finish(call: AgentCall): AgentResult | { again: Millis };
  /** The action's time is up, or nobody wants its result any more. Gives the exit reason that it wrote so far. */
  abandon?(call: AgentCall): string | undefined;
  /** Whether its monitor may give another result although nothing has changed, so that no run of it may be skipped. */
  isVolatile?(machine: Machine, agent: { type: string }): boolean;
}

/** Finds the agent for a class, provider and type; undefined: it isn't installed on that machine. */
export type AgentFinder = (
  machine: Machine,
  agent: { class: string; provider: string | null; type: string },
) => AgentBehaviour | undefined;

/** Facts of an agent's metadata that decide about digests and reloads. */
export interface AgentDigestFacts {
  /** Parameters whose change needs a restart, where the agent can reload others; null where it can't reload. */
  restart: readonly string[] | null;
  /** Parameters that are secrets. */
  secret: readonly string[];
}

export type AgentFacts = (agent: { class: string; provider: string | null; type: string }) => AgentDigestFacts;

/** Finds the fence agent that is installed as the program `type` on a machine. */
export type FenceAgentFinder = (machine: Machine, type: string) => FenceAgent | undefined;

/** A fence agent, with what its metadata says of its actions. */
export interface FenceAgent extends AgentBehaviour {
  /** Absent: it knows all of them. */
  readonly actions?: readonly string[];
  /** Actions that only the node itself can do that they are about. */
  readonly onTarget?: readonly string[];
  /** An administrator's own program: only its metadata tells which parameters it has. */
  readonly isScript?: true;
}

/** The agents that a cluster works with; the layer `agents/` supplies them. */
export interface Agents {
  /** What the executor runs. Of class stonith: devices that are started and watched. */
  readonly find: AgentFinder;
  readonly facts: AgentFacts;
  /** What the fencer runs: `off`, `on`, `reboot`, `status`, `list`, `monitor`, `metadata`, `validate-all`. */
  readonly fence: FenceAgentFinder;
}
