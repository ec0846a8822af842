import type { Millis } from './time';

export type FencingAction = 'reboot' | 'off' | 'on';

/** One entry of the fencing history. */
export interface FencingRecord {
  id: string;
  target: string;
  action: FencingAction;
  /** Node on which somebody asked for it. */
  origin: string;
  /** Who asked: `stonith_admin.1759`. */
  client: string;
  /** Node that carried it out, or tried last; null: nobody could. */
  delegate: string | null;
  state: 'pending' | 'success' | 'failed';
  exitReason: string | null;
  /** Unix milliseconds; 0 while it is pending. */
  completedAt: number;
  /** How it ended, in the fencer's words, where that isn't `complete`: `No fence device`. */
  execution?: string;
  /** Node whose fencer leads it to its end, where that isn't the one that was asked. */
  leader?: string;
}

/** How a run of fence agents, or a whole fencing, has ended. */
export interface FencingOutcome {
  ok: boolean;
  /** The fencer's word for it: `complete` where an agent gave the result. */
  execution: string;
  reason: string | null;
}

/** What one node's fencer knows beside the history; it is lost when the daemon ends. */
export interface FencerState {
  /** Registered devices by id, in the order in which they came. */
  devices: Record<string, FenceDevice>;
  /**
   * Levels that were registered by hand: they are on this node only. `beside`: the configuration had levels then; they go
   * with the last of those.
   */
  levels?: { beside: boolean; own: FencingLevel[] };
  /** Fencings that this node leads to their end. */
  requests: FencingRequest[];
  /** Runs of fence agents on this node, and those that wait for their time. */
  runs: AgentRun[];
  lastRun: number;
  /** For clients of this node: ends of their runs by number, devices that can do what they asked by the question's id. */
  answers?: Record<string, ClientAnswer>;
  /** Messages to other nodes that wait until the ring carries messages again. */
  outbox: { to: string; message: FencerMessage }[];
}

export interface ClientAnswer {
  ok: boolean;
  /** What the agent printed; or ids of devices, a line each. */
  stdout: string;
  /** Exit status of the agent. */
  rc: number;
}

/** A device as a node's fencer has it registered. */
export interface FenceDevice {
  agent: string;
  parameters: Record<string, string>;
  /** Nodes need its `on` before they may run resources. */
  unfencing: boolean;
  /** It has answered here since it was registered. */
  verified: boolean;
  /** Registered from the configuration; registered by a client of this node. A device goes when neither holds. */
  configured: boolean;
  byHand: boolean;
  /** Whom the device said that it can fence, and when it said so. */
  hosts?: { names: string[]; at: Millis };
  /** It can't list its targets: each one's status is asked instead. */
  unlisted?: boolean;
}

/** Devices that must all succeed for a target, before the next level is tried. */
export interface FencingLevel {
  index: number;
  /** How targets are told: by name, by a regular expression, or by `attribute=value`. */
  target: { kind: 'node' | 'pattern'; text: string } | { kind: 'attribute'; name: string; value: string };
  devices: string[];
}

/** A fencing on its way. */
export interface FencingRequest {
  /** Id of its record in the history. */
  id: string;
  target: string;
  action: FencingAction;
  /** What is being done now: a reboot by several devices is `off` with each, then `on` with each. */
  phase: 'asked' | 'off' | 'on';
  timeoutMs: Millis;
  /** How long the first device is to wait beside its own delay; null: no device waits at all. */
  delayMs: Millis | null;
  /** Machines whose fencers haven't said yet what they could do. */
  awaited: string[];
  /** What those that answered have, in the order of preference. */
  answers: { machine: string; devices: OfferedDevice[] }[];
  /** Index of the level that is tried; null: any device will do. */
  level: number | null;
  /** Devices that are left to do on this level. */
  left: string[];
  /** What has been tried: machines, or with levels `machine device`. */
  tried: string[];
  /** Machine that is at it. */
  executor: string | null;
  /** How the last attempt ended. */
  last: FencingOutcome | null;
  /** Records of equal requests, which end with this one. */
  followers: string[];
  /** It has ended, and its end is being told. */
  ended?: true;
}

/** What a node says about a device by which it could fence a target. */
export interface OfferedDevice {
  id: string;
  verified: boolean;
  /** The `on` of this device can't be left out. */
  required: boolean;
  /** Time that the device needs at most for each action, where it isn't the request's. */
  timeoutMs: Partial<Record<FencingAction, Millis>>;
  /** Its longest delay. */
  delayMs: Millis;
}

/** An agent's run for a device of this node. */
export interface AgentRun {
  /** Absent: that of its device. */
  agent?: string;
  number: number;
  device: string;
  /** As the agent is told: `off`, `status`, `list`. */
  action: string;
  timeoutMs: Millis;
  /** How often it may be begun. */
  attempts: number;
  begun: number;
  /** When it was begun first; null while it waits. */
  startedAt: Millis | null;
  /** Waits until then. */
  dueAt: Millis;
  parameters: Record<string, string>;
  /** What the agent keeps between its beginning and its end. */
  scratch: Record<string, string>;
  /** What it is for. */
  task: RunTask;
}

export type RunTask =
  /** A fencing for the request that `leader` leads; `others`: devices that are tried, or needed, after this one. */
  | { kind: 'fence'; request: string; leader: string; target: string; action: FencingAction; others: string[] }
  /** Whether the device can do what a question is about. */
  | { kind: 'search'; how: 'list' | 'status'; question: FencingQuestion }
  /** A client of this node wants to know; it takes the answer from `answers`. */
  | { kind: 'client' };

/** What a fencer could do about a target. `leader`: machine that wants to know; null: a client of this node. */
export interface FencingQuestion {
  id: string;
  leader: string | null;
  target: string;
  action: FencingAction;
}

/** What fencers tell each other. */
export type FencerMessage =
  /** Somebody else must lead the fencing of the sender. */
  | { kind: 'lead'; record: FencingRecord; timeoutMs: Millis; delayMs: Millis | null }
  | { kind: 'ask'; record: FencingRecord; timeoutMs: Millis }
  | { kind: 'offer'; request: string; devices: OfferedDevice[] }
  | {
      kind: 'fence';
      request: string;
      target: string;
      action: FencingAction;
      device: string | null;
      timeoutMs: Millis;
      delayMs: Millis | null;
    }
  | { kind: 'fenced'; request: string; outcome: FencingOutcome }
  | { kind: 'ended'; record: FencingRecord; merged: boolean };
