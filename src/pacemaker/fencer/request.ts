/** Accepts fencing requests, and sets them up on the node that will coordinate them. */

import { record as note } from '../../kernel/history';
import { randomUuid } from '../../kernel/random';
import type { FencingAction, FencingRecord, FencingRequest } from '../../world/fencing';
import type { Millis } from '../../world/time';
import type { World } from '../../world/world';
import { logMessage } from '../journal';
import { type PacemakerMachine, partition } from '../peers';
import { setDeadline, withMargin } from './deadlines';
import { leaderOf, storeRecord } from './history';
import { mergeWithPending } from './merge';
import { broadcast, send } from './messages';
import { planFencing } from './plan';
import { fencerOf } from './registry';
import { logNotice, logRemapping } from './reports';
import { levelsFor } from './topology';

/** A client's fencing request. */
export interface FencingOrder {
  readonly target: string;
  readonly action: FencingAction;
  /** The client's name and process id, such as `stonith_admin.1759`. */
  readonly client: string;
  readonly timeoutMs: Millis;
  /** A delay before the first device acts, added to the device's own delay. Null disables all delays. */
  readonly delayMs?: Millis | null;
}

/** Handles a client's request to fence a node. Returns the id of the operation's history record. */
export function requestFencing(world: World, machine: PacemakerMachine, order: FencingOrder): string {
  const { action, client, target, timeoutMs, delayMs = 0 } = order;
  const { nodeName } = machine.pacemaker;
  logMessage(
    world,
    machine,
    'fenced',
    'notice',
    `Client ${client} wants to fence (${action}) ${target} using any device`,
  );
  const record: FencingRecord = {
    id: randomUuid(world),
    target,
    action,
    origin: nodeName,
    client,
    delegate: null,
    state: 'pending',
    exitReason: null,
    completedAt: 0,
  };
  const other =
    target === nodeName && action !== 'on'
      ? partition(world, machine.name).find((each) => each.name !== machine.name)
      : null;
  if (other) {
    logMessage(world, machine, 'fenced', 'notice', `Forwarding self-fencing request to ${other.pacemaker.nodeName}`);
    const led = { ...record, leader: other.pacemaker.nodeName };
    storeRecord(machine, led);
    send(world, machine, other.name, { kind: 'lead', record: led, timeoutMs, delayMs });
    return record.id;
  }
  if (target === nodeName && action !== 'on')
    logMessage(world, machine, 'fenced', 'warning', 'Will handle own fencing because no peer can');
  leadFencing(world, machine, record, timeoutMs, delayMs);
  return record.id;
}

/**
 * Starts coordinating a fencing operation: merges it with an identical pending one, or queries all peers for capable
 * devices.
 */
export function leadFencing(
  world: World,
  machine: PacemakerMachine,
  record: FencingRecord,
  timeoutMs: Millis,
  delayMs: Millis | null,
): void {
  storeRecord(machine, record);
  if (mergeWithPending(world, machine, record)) return;

  const { id, action, client, origin, target } = record;
  note(world, 'pacemaker.fencing', machine.name, { node: target, action, client, origin });
  const request: FencingRequest = {
    id,
    target,
    action,
    timeoutMs,
    delayMs,
    awaited: broadcast(world, machine, { kind: 'ask', record, timeoutMs }),
    offers: [],
    plan: planFencing(action, levelsFor(machine, target)),
    attempts: [],
    state: { kind: 'choosing', failure: null },
    followers: [],
  };
  fencerOf(machine).requests.push(request);

  const fencing = { world, machine, request };
  logRemapping(fencing);
  logNotice(fencing, 'started');
  setDeadline(fencing, 'answers', withMargin(timeoutMs));
}

/** Discards a finished operation once its result has been delivered. */
export function forgetRequest({ pacemaker }: PacemakerMachine, id: string): void {
  const { fencer } = pacemaker;
  if (fencer) fencer.requests = fencer.requests.filter((request) => request.id !== id);
}

/** Whether this node coordinates the fencing operation. */
export const leads = (machine: PacemakerMachine, record: FencingRecord): boolean =>
  leaderOf(record) === machine.pacemaker.nodeName;
