import type { Danger } from './danger';
import type { Millis } from './time';

type None = Record<never, never>;
type Votes = { votes: number; expected: number; needed: number; reason: string };
type OperationResult = { resource: string; node: string; rc: number; operation: string };
type Violation = { what: string; machines: readonly string[] };
/** A knet link has a peer and a number, and an interface has a name. */
type Link = { peer?: number; link?: number; nic?: string };

/** The facts that each kind of history entry records. */
export interface HistoryMap extends Record<`danger.${Danger['kind']}`, Violation> {
  'address.added': { nic: string; address: string };
  'address.removed': { nic: string; address: string };
  'command.typed': { line: string };
  'corosync.ended': { how: string; signal?: string };
  'corosync.reloaded': { requester: number };
  'corosync.stopping': { nodeId: number };
  'danger.over': { of: Danger['kind']; what: string; since: number };
  'fault.cord': { pdu: string; plugged: boolean };
  'fault.disk': { action: string };
  'fault.fence': { state: string };
  'fault.injected': {
    id: string;
    verdict: string;
    bothWays: boolean;
    network?: string;
    to?: string;
    delayMs?: Millis;
    lossPercent?: number;
    downMs?: Millis;
    upMs?: Millis;
  };
  'fault.load': { average: number };
  'fault.process': { what: string; signal: string };
  'fault.removed': { id: string };
  /** A test has stopped a resource behind the cluster's back. */
  'fault.resource': { resource: string };
  'fault.turned': { id: string; cut: boolean };
  /** A power cut has taken what a user had just changed: the latest file, and the number of others. */
  'files.lost': { path: string; others: number };
  'filesystem.failed': { device: string; cause: string };
  'filesystem.torn': { device: string };
  'guest.booted': { domain: string };
  'guest.migrated': { domain: string; from: string };
  'guest.started': { domain: string };
  'guest.stopped': { domain: string };
  'guest.torn': { domain: string };
  'link.down': Link;
  'link.plugged': { nic: string; network: string };
  'link.unplugged': { nic: string; network: string };
  'link.up': Link;
  'machine.reverted': { snapshot: string };
  'machine.snapshot': { snapshot: string };
  'membership.formed': { ring: string; members: readonly number[]; joined: readonly number[]; left: readonly number[] };
  'membership.merging': { heard: number };
  'pacemaker.configured': { client: string };
  'pacemaker.dc': { node: string };
  /** `hit` is added by the timeline if the device missed: the machine that it switched instead, or empty. */
  'pacemaker.fenced': { node: string; action: string; by: string; ok: boolean; reason: string; hit?: string };
  'pacemaker.fencing': { node: string; action: string; client: string; origin: string };
  'pacemaker.joined': { node: string; dc: string };
  'pacemaker.membership': { node: string; lost: readonly string[]; joined: readonly string[] };
  'pacemaker.started': { node: string };
  'pacemaker.stopped': { node: string };
  'pacemaker.stopping': { node: string };
  'pacemaker.transition': { id: number; actions: number; changes: readonly string[] };
  'power.booted': { boot: number };
  'power.crash': { how: string };
  /** `insteadOf` is added by the timeline, if a fence device meant another machine. */
  'power.off': { how: string; insteadOf?: string };
  'power.on': None;
  'power.paused': None;
  'power.resumed': None;
  'power.shutdown': { kind: string };
  'quorum.gained': Votes;
  'quorum.lost': Votes;
  'resource.demoted': OperationResult;
  'resource.failed': OperationResult & { reason: string };
  'resource.found': OperationResult;
  'resource.migrated': OperationResult;
  'resource.promoted': OperationResult;
  'resource.started': OperationResult;
  'resource.stopped': OperationResult;
  'setting.not-simulated': { what: string; alternative?: string };
  'ticket.expired': { ticket: string; site: string };
  'ticket.granted': { ticket: string; site: string };
  'ticket.revoked': { ticket: string; site: string };
  'token.lost': { token: Millis; consensus: Millis };
  'unit.failed': { unit: string; result: string; path?: string };
  'unit.started': { unit: string };
  'unit.stopped': { unit: string; result: string };
}

export type HistoryKind = keyof HistoryMap;

type FactName = { [K in HistoryKind]: keyof HistoryMap[K] }[HistoryKind];

/** An entry as it is stored. Its kind and facts are open, so that the worlds of other releases load. */
export interface StoredHistoryEntry {
  readonly id: number;
  readonly time: Millis;
  readonly kind: string;
  readonly machine: string | null;
  readonly facts: Record<string, string | number | boolean | readonly string[] | readonly number[]>;
  /** Id of the entry that caused it. */
  readonly cause: number | null;
}

/**
 * One recorded event, for the timeline and for explanations. Testing `kind` narrows `facts`. A fact of another kind
 * reads as undefined, and a name that no kind has doesn't compile.
 */
export type HistoryEntry<Kind extends HistoryKind = HistoryKind> = {
  [K in Kind]: Omit<StoredHistoryEntry, 'kind' | 'facts'> & {
    readonly kind: K;
    readonly facts: Readonly<HistoryMap[K]> & { readonly [N in Exclude<FactName, keyof HistoryMap[K]>]?: undefined };
  };
}[Kind];
