/** Coordinates a fencing operation from the client's request to the broadcast result. */

import { cancelEvent, schedule } from '../../kernel/events';
import { record as note } from '../../kernel/history';
import { invariant } from '../../kernel/invariant';
import { plain } from '../../kernel/plain';
import { randomUuid } from '../../kernel/random';
import { entryOf } from '../../kernel/records';
import type { FencingAction, FencingOutcome, FencingRecord, FencingRequest, OfferedDevice } from '../../world/fencing';
import type { Millis } from '../../world/time';
import type { World } from '../../world/world';
import { logMessage } from '../journal';
import { hasPacemaker, type PacemakerMachine, partition, peerNamed } from '../peers';
import { unixMs } from '../time';
import { leaderOf, storeRecord } from './history';
import { mergeWithPending } from './merge';
import { broadcast, send } from './messages';
import { executionText, NO_DEVICE, noDevice, SUCCESS, TIMED_OUT, timedOut } from './outcome';
import { choosePeer, currentAction, insertOffer, peerTimeout } from './peer';
import { fencerOf, reliesOnWatchdog } from './registry';
import { levelsFor } from './topology';
import { triggerSelfFencing, watchdogTimeout } from './watchdog';

/**
 * The timers of a fencing operation: for the query replies, the executing peer, the whole operation and watchdog
 * self-fencing.
 */
type Deadline = 'answers' | 'peer' | 'all' | 'watchdog';

declare module '../../kernel/events' {
  interface EventMap {
    /** One of a fencing operation's timers has expired. */
    'fencer.timeout': { machine: string; request: string; of: Deadline };
  }
}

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

/** The factor applied to device timeouts to allow for messaging. */
const ALLOWANCE = 1.2;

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
  const { action, target } = record;
  const fencer = fencerOf(machine);
  storeRecord(machine, record);
  if (mergeWithPending(world, machine, record)) return;
  logMessage(world, machine, 'fenced', 'notice', `Requesting peer fencing (${action}) targeting ${target}`);
  const { client, origin } = record;
  note(world, 'pacemaker.fencing', machine.name, { node: target, action, client, origin });
  const awaited = broadcast(world, machine, { kind: 'ask', record, timeoutMs });
  const levels = levelsFor(machine, target);
  fencer.requests.push({
    id: record.id,
    target,
    action,
    phase: 'asked',
    timeoutMs,
    delayMs,
    awaited,
    answers: [],
    level: levels ? 0 : null,
    left: levels?.[0] ?? [],
    tried: [],
    executor: null,
    last: null,
    followers: [],
  });
  if (levels) beginLevel(world, machine, fencer.requests.at(-1) as FencingRequest, 0);
  startTimer(world, machine, record.id, 'answers', Math.ceil(timeoutMs * ALLOWANCE));
}

function startTimer(world: World, machine: PacemakerMachine, request: string, of: Deadline, delay: Millis) {
  const options = { machine: machine.name, key: `fencer.timeout:${request}:${of}` };
  schedule(world, delay, 'fencer.timeout', { machine: machine.name, request, of }, options);
}

function findRequest(machine: PacemakerMachine, id: string): FencingRequest | undefined {
  const requests = machine.pacemaker.fencer?.requests;
  return requests?.[plain(requests).findIndex((request) => request.id === id && !request.ended)];
}

/** Handles a peer's reply to the device query. */
export function onQueryReply(
  world: World,
  machine: PacemakerMachine,
  from: string,
  message: { request: string; devices: OfferedDevice[] },
): void {
  const request = findRequest(machine, message.request);
  if (!request) return;
  request.awaited = request.awaited.filter((name) => name !== from);
  if (message.devices.length > 0)
    request.answers = insertOffer(plain(request.answers), { machine: from, devices: message.devices });
  if (request.executor === null) assignNextStep(world, machine, request);
}

/**
 * Assigns the next step of a fencing to a peer. If no peer can execute it, tries the next level, then the watchdog, and
 * finally fails.
 */
function assignNextStep(world: World, machine: PacemakerMachine, request: FencingRequest): void {
  const { target } = request;
  const targetMachine = request.targetMachine ?? peerNamed(world, machine.name, target)?.name;
  // Remember the target's machine, because a powered-off target is no longer a peer while its query reply is still
  // listed.
  if (targetMachine !== undefined) request.targetMachine = targetMachine;
  for (;;) {
    const device = request.level === null ? null : (request.left[0] ?? null);
    const state = plain(request);
    const peer = choosePeer(state, device, targetMachine);
    if (peer) {
      assignToPeer(world, machine, request, peer, device);
      return;
    }
    if (request.awaited.length > 0) return;
    if (request.phase === 'on') {
      // The target is already off, so the fencing succeeds even if no peer can turn it back on.
      if (!advanceDevice(world, machine, request)) return;
    } else if (request.level === null || !beginLevel(world, machine, request, request.level + 1)) break;
  }
  const action = currentAction(request);
  if (action !== 'on' && waitForWatchdog(world, machine, request)) return;
  logMessage(
    world,
    machine,
    'fenced',
    'notice',
    `Couldn't find anyone to fence (${action}) ${target} using any device`,
  );
  const nobody = request.last === null || request.level !== null;
  finishFencing(world, machine, request, nobody ? noDevice(null) : plain(request.last as FencingOutcome), null);
}

/** Falls back to watchdog self-fencing if it is configured. Returns whether the wait has begun. */
function waitForWatchdog(world: World, machine: PacemakerMachine, request: FencingRequest): boolean {
  const waitMs = watchdogTimeout(machine);
  if (waitMs === 0 || !reliesOnWatchdog(world, machine, request.target)) return false;
  const { id, target } = request;
  const { client } = machine.pacemaker.fencing.find((each) => each.id === id) ?? {};
  const what = `for ${target} to self-fence (${currentAction(request)}) for client ${client}`;
  logMessage(world, machine, 'fenced', 'notice', `Waiting ${Math.round(waitMs / 1000)}s ${what}`);
  // Setting an executor prevents the operation from being assigned to a peer during the wait.
  request.executor = machine.name;
  for (const of of ['answers', 'peer', 'all'] as const) cancelEvent(world, `fencer.timeout:${id}:${of}`);
  startTimer(world, machine, id, 'watchdog', waitMs);
  triggerSelfFencing(world, machine, target);
  return true;
}

function assignToPeer(
  world: World,
  machine: PacemakerMachine,
  request: FencingRequest,
  peer: FencingRequest['answers'][number],
  device: string | null,
): void {
  const { id, target, timeoutMs, delayMs } = request;
  invariant(!request.ended, 'a finished fencing is not assigned again');
  invariant(request.executor === null, 'one node at a time executes a fencing');
  invariant(request.phase === 'asked' || request.action === 'reboot', 'only a reboot is split into off and on');
  const action = currentAction(request);
  const node = nodeOf(world, peer.machine);
  const using = device === null ? '' : ` using ${device}`;
  const what = `perform '${action}' action targeting ${target}${using}`;
  logMessage(world, machine, 'fenced', 'notice', `Requesting that ${node} ${what}`);
  request.executor = peer.machine;
  request.tried.push(device === null ? peer.machine : `${peer.machine} ${device}`);
  const limit = Math.ceil((peerTimeout(plain(request), peer, device) + (delayMs ?? 0)) * ALLOWANCE);
  if (request.last === null) startTimer(world, machine, id, 'all', totalTimeout(request, limit));
  startTimer(world, machine, id, 'peer', limit);
  cancelEvent(world, `fencer.timeout:${id}:answers`);
  send(world, machine, peer.machine, { kind: 'fence', request: id, target, action, device, timeoutMs, delayMs });
  // The requested delay applies only to the first device.
  if (delayMs !== null) request.delayMs = 0;
}

/**
 * The timeout of the whole operation: one peer's timeout, plus a timeout for each device if fencing levels are used.
 */
function totalTimeout({ level, answers, timeoutMs }: FencingRequest, limit: Millis): Millis {
  if (level === null) return limit + 1;
  const devices = new Set(answers.flatMap((offer) => offer.devices.map((device) => device.id)));
  return limit + Math.ceil(devices.size * timeoutMs * ALLOWANCE) + 1;
}

const nodeOf = (world: World, machine: string): string =>
  entryOf(world.machines, machine)?.pacemaker?.nodeName ?? machine;

/**
 * Starts a fencing level, and returns false if there is no such level. A reboot with several devices is remapped to
 * turn all of them off and then on.
 */
function beginLevel(world: World, machine: PacemakerMachine, request: FencingRequest, at: number): boolean {
  const levels = levelsFor(machine, request.target) ?? [];
  const devices = levels[at];
  request.phase = 'asked';
  if (!devices) return false;
  request.level = at;
  request.left = [...devices];
  if (devices.length > 1 && request.action === 'reboot') {
    const text = `Remapping multiple-device reboot targeting ${request.target} to 'off'`;
    logMessage(world, machine, 'fenced', 'notice', text);
    request.phase = 'off';
  }
  return true;
}

/** Moves to the level's next device. Returns false if none is left, after finishing the operation as successful. */
function advanceDevice(
  world: World,
  machine: PacemakerMachine,
  request: FencingRequest,
  by: string | null = null,
): boolean {
  request.left.shift();
  if (request.left.length > 0) return true;
  if (request.phase !== 'off') {
    finishFencing(world, machine, request, SUCCESS, by);
    return false;
  }
  const { target } = request;
  logMessage(world, machine, 'fenced', 'notice', `Remapped 'off' targeting ${target} complete, remapping to 'on'`);
  request.phase = 'on';
  request.left = [...(levelsFor(machine, target)?.[request.level ?? 0] ?? [])];
  request.tried = [];
  return true;
}

/** Handles the result from the peer that executed a fencing step. */
export function onPeerResult(
  world: World,
  machine: PacemakerMachine,
  from: string,
  message: { request: string; outcome: FencingOutcome },
): void {
  const request = findRequest(machine, message.request);
  if (!request || request.executor !== from) return;
  const { outcome } = message;
  const { target, level } = request;
  const device = level === null ? null : (request.left[0] ?? null);
  request.executor = null;
  request.last = { ...outcome };
  cancelEvent(world, `fencer.timeout:${request.id}:peer`);
  if (device === null) {
    // A timed-out attempt has used up the operation's time, so no other peer is tried.
    if (outcome.ok || outcome.execution === TIMED_OUT) finishFencing(world, machine, request, outcome, from);
    else assignNextStep(world, machine, request);
    return;
  }
  const record = machine.pacemaker.fencing.find((each) => each.id === request.id);
  const what = `Action '${currentAction(request)}' targeting ${target} using ${device}`;
  const whom = `${record?.client}@${record?.origin}`;
  logMessage(world, machine, 'fenced', 'notice', `${what} on behalf of ${whom}: ${executionText(outcome)}`);
  if (!outcome.ok && request.phase === 'on')
    logMessage(
      world,
      machine,
      'fenced',
      'warning',
      `Ignoring ${device} 'on' failure targeting ${target} after successful 'off'`,
    );
  if (outcome.ok || request.phase === 'on') {
    if (advanceDevice(world, machine, request, from)) assignNextStep(world, machine, request);
  } else if (beginLevel(world, machine, request, (level ?? 0) + 1)) assignNextStep(world, machine, request);
  else finishFencing(world, machine, request, outcome, from);
}

/** Handles a fencing timeout. */
export function onFencingTimeout(world: World, payload: { machine: string; request: string; of: Deadline }): void {
  const machine = world.machines[payload.machine];
  if (!hasPacemaker(machine)) return;
  const request = findRequest(machine, payload.request);
  if (!request) return;
  const { target } = request;
  const record = machine.pacemaker.fencing.find((each) => each.id === request.id);
  const action = `Action '${currentAction(request)}' targeting ${target} for client ${record?.client}`;
  if (payload.of === 'watchdog') {
    const done = `Self-fencing (${currentAction(request)}) by ${target} for ${record?.client} assumed complete`;
    logMessage(world, machine, 'fenced', 'notice', done);
    finishFencing(world, machine, request, SUCCESS, null);
    return;
  }
  if (payload.of === 'all') {
    logMessage(world, machine, 'fenced', 'notice', `${action} timed out`);
    finishFencing(
      world,
      machine,
      request,
      timedOut(
        'Fencing did not complete within a total timeout based on the configured timeout and retries for any devices attempted',
      ),
      null,
    );
    return;
  }
  if (payload.of === 'peer') {
    logMessage(world, machine, 'fenced', 'notice', `Peer's ${action.replace('Action', '').trim()} timed out`);
    request.last = timedOut('Peer did not return fence result within timeout');
  }
  request.awaited = [];
  request.executor = null;
  assignNextStep(world, machine, request);
}

/** Finishes a fencing operation and broadcasts its result. `by` is the machine that executed the last step. */
function finishFencing(
  world: World,
  machine: PacemakerMachine,
  request: FencingRequest,
  outcome: FencingOutcome,
  by: string | null,
): void {
  const { id, followers } = plain(request);
  invariant(!request.ended, 'a fencing finishes once');
  invariant(
    !outcome.ok || request.last?.ok === true || request.phase === 'on' || by === null,
    'a fencing succeeds only through a device or the watchdog',
  );
  for (const of of ['answers', 'peer', 'all', 'watchdog'] as const) cancelEvent(world, `fencer.timeout:${id}:${of}`);
  request.ended = true;
  const lastNode = by === null ? machine.pacemaker.nodeName : nodeOf(world, by);
  const delegate = outcome.execution === NO_DEVICE ? null : lastNode;
  const facts = { node: request.target, action: request.action, by: delegate ?? '', ok: outcome.ok };
  note(world, 'pacemaker.fenced', machine.name, { ...facts, reason: outcome.reason ?? '' });
  for (const each of [id, ...followers]) {
    const before = plain(machine.pacemaker.fencing).find((record) => record.id === each);
    if (!before) continue;
    const record: FencingRecord = {
      ...before,
      delegate,
      state: outcome.ok ? 'success' : 'failed',
      exitReason: outcome.reason,
      completedAt: unixMs(world),
      ...(outcome.execution === 'complete' ? {} : { execution: outcome.execution }),
    };
    broadcast(world, machine, { kind: 'ended', record, merged: each !== id });
  }
}

/** Discards a finished operation once its result has been delivered. */
export function forgetRequest({ pacemaker }: PacemakerMachine, id: string): void {
  const { fencer } = pacemaker;
  if (fencer) fencer.requests = fencer.requests.filter((request) => request.id !== id);
}

/** Whether this node coordinates the fencing operation. */
export const leads = (machine: PacemakerMachine, record: FencingRecord): boolean =>
  leaderOf(record) === machine.pacemaker.nodeName;
