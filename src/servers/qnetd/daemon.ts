/** corosync-qdevice: asks qnetd whether this node's partition gets the device's votes, and tells votequorum. */
import { pollDevice, registerDevice, startDeviceTimeout, unregisterDevice } from '../../corosync/device';
import type { CorosyncMachine } from '../../corosync/nodes';
import { cancelEvent, isPending, schedule } from '../../kernel/events';
import { randomInteger } from '../../kernel/random';
import { entryOf } from '../../kernel/records';
import { logTo } from '../../machine/log';
import { isAddress } from '../../network/addresses';
import { checkEstablished, connect } from '../../network/reach';
import { resolveHost } from '../../network/resolve';
import type { RingId } from '../../world/corosync';
import type { Machine } from '../../world/machine';
import type { HeuristicsOccasion, HeuristicsResult, QdeviceSettings } from '../../world/qdevice';
import type { World } from '../../world/world';
import { sameRing } from './decision';
import { beginHeuristics, forgetHeuristics, waitForNext } from './heuristics';
import { hasQdevice, isSuspended, QDEVICE_UNIT, type QdeviceMachine } from './machine';
import { admit, dismiss, hasQnetd, hearMembers, type Newcomer, type Refusal } from './server';
import { CLIENT_STORE, readStore, SERVER_STORE, trusts } from './store';

declare module '../../kernel/events' {
  interface EventMap {
    'qdevice.connect': { machine: string; stage: ConnectStage };
    /** qnetd hasn't answered heartbeats for too long. */
    'qdevice.silent': { machine: string };
    /** The daemon polls votequorum without an answer from qnetd. */
    'qdevice.poll': { machine: string };
  }
}

/** A step of connecting to qnetd: `enter` comes when heuristics are through. */
export type ConnectStage = 'try' | 'arrive' | 'enter' | 'timeout';

/** Its name for votequorum. */
const DEVICE = 'Qdevice';
/** The TLS handshake and the first exchange, in ms. */
const HANDSHAKE_MS = 45;
/** Part of a heartbeat between two attempts to connect. */
const PAUSE = 1 / 4;
/** Ports that outgoing connections get. */
const PORTS = [32768, 60999] as const;

function say(world: World, machine: Machine, message: string, priority = 3): void {
  const pid = machine.qdevice?.pid ?? null;
  logTo(world, machine, { identifier: 'corosync-qdevice', pid, unit: QDEVICE_UNIT, priority, message });
}

/** The daemon has read its configuration and begins. */
export function startQdevice(world: World, machine: CorosyncMachine, pid: number, settings: QdeviceSettings): void {
  machine.qdevice = {
    pid,
    settings,
    link: { state: 'connecting' },
    castVote: null,
    polledSince: null,
    heuristics: 'undefined',
  };
  registerDevice(world, machine, DEVICE);
  step(world, machine, 0, 'try');
}

function step(world: World, { name }: Machine, delay: number, stage: ConnectStage): void {
  const options = { key: `qdevice.connect/${name}`, machine: name };
  schedule(world, delay, 'qdevice.connect', { machine: name, stage }, options);
}

/** One step of connecting. */
export function goOn(world: World, machine: QdeviceMachine, stage: ConnectStage): void {
  const { settings } = machine.qdevice;
  if (stage === 'timeout') {
    say(world, machine, 'Connect timeout');
    pause(world, machine);
    return;
  }
  if (stage === 'try') machine.qdevice.link = { state: 'connecting' };
  const way = wayToServer(world, machine);
  if (way === null || way.kind === 'refused' || way.kind === 'network-unreachable' || way.kind === 'prohibited') {
    say(world, machine, "Can't connect to qnetd host");
    fail(world, machine);
    // The daemon sits out its timeout even though the attempt has failed already.
    step(world, machine, settings.connectTimeout, 'try');
  } else if (way.kind !== 'connected' || isServerSuspended(world, way.machine))
    step(world, machine, settings.connectTimeout, 'timeout');
  else if (stage === 'try') step(world, machine, HANDSHAKE_MS + Math.ceil(2 * way.latencyMs), 'arrive');
  else if (stage === 'enter' || !beginHeuristics(world, machine, 'connect'))
    arrive(world, machine, way.machine, way.source);
}

/** A connection that stands outlasts a port that firewalld closes. */
function wayToServer(world: World, machine: QdeviceMachine) {
  const { host, port } = machine.qdevice.settings;
  const [address] = isAddress(host) ? [host] : resolveHost(world, machine.name, host);
  if (address === undefined) return null;

  return machine.qdevice.link.state === 'connected'
    ? checkEstablished(world, machine.name, address, port)
    : connect(world, machine.name, address, port, 'tcp');
}

function isServerSuspended(world: World, name: string): boolean {
  const server = entryOf(world.machines, name);
  return hasQnetd(server) && isSuspended(server, server.qnetd.pid);
}

const REFUSALS: Readonly<Record<Refusal, string>> = {
  'duplicate-node': 'Received server error 13. Disconnecting from server',
  'algorithm-differs': 'Received server error 16. Disconnecting from server',
  'tie-breaker-differs': 'Received server error 15. Disconnecting from server',
};

/** The connection stands: the two daemons look at each other's certificates, and the node says who it is. */
function arrive(world: World, machine: QdeviceMachine, serverName: string, source: string): void {
  const server = entryOf(world.machines, serverName);
  if (!hasQnetd(server)) {
    fail(world, machine);
    return;
  }
  const tls = usesTls(machine, server);
  const refused = tls === null ? null : admit(world, server, introduce(world, machine, source, tls));
  if (tls === null || refused !== null) {
    say(
      world,
      machine,
      refused === null ? "NSS error (-8179): Peer's Certificate issuer is not recognized." : REFUSALS[refused],
    );
    fail(world, machine);
    return;
  }
  machine.qdevice.link = {
    state: 'connected',
    since: world.now,
    server: serverName,
    serverPid: server.qnetd.pid,
    cutSince: null,
  };
  waitForNext(world, machine);
}

/** Heuristics are through: what waited for them goes on. */
export function heuristicsDone(
  world: World,
  machine: QdeviceMachine,
  occasion: HeuristicsOccasion,
  before: HeuristicsResult,
): void {
  const { link, heuristics } = machine.qdevice;
  if (occasion === 'connect') {
    if (link.state !== 'connected') goOn(world, machine, 'enter');
    return;
  }
  if (before !== heuristics) say(world, machine, `Heuristics result changed from ${before} to ${heuristics}`, 5);
  if (link.state === 'connected' && link.cutSince === null && (occasion === 'membership' || before !== heuristics))
    report(world, machine, link.server);
  waitForNext(world, machine);
}

/** It is time for heuristics at regular times. */
export function regularHeuristics(world: World, machine: QdeviceMachine): void {
  if (machine.qdevice.link.state === 'connected' && !machine.qdevice.trial) beginHeuristics(world, machine, 'regular');
}

/** Whether the connection is encrypted; null: the two can't agree. */
function usesTls(machine: QdeviceMachine, server: Machine): boolean | null {
  const wanted = machine.qdevice.settings.tls;
  const offered = server.qnetd?.tls ?? 'off';
  if (wanted === 'off' || offered === 'off') return wanted === 'required' || offered === 'required' ? null : false;
  return trusts(readStore(server, SERVER_STORE), readStore(machine, CLIENT_STORE)) ? true : null;
}

function introduce(world: World, machine: QdeviceMachine, address: string, tls: boolean): Newcomer {
  const { settings } = machine.qdevice;
  return {
    machine: machine.name,
    pid: machine.qdevice.pid,
    address,
    port: randomInteger(world, PORTS[0], PORTS[1]),
    since: world.now,
    cluster: settings.clusterName,
    nodeId: machine.corosync.nodeId,
    algorithm: settings.algorithm,
    tieBreaker: settings.tieBreaker,
    keepActive: settings.keepActive,
    heartbeat: settings.heartbeat,
    tls,
    ...newsOf(machine),
  };
}

function newsOf({ corosync, qdevice }: QdeviceMachine) {
  return {
    ring: { ...corosync.totem.ring },
    members: [...corosync.totem.members],
    configured: corosync.settings.nodes.map(({ nodeId }) => nodeId),
    heuristics: qdevice.heuristics,
    ...(qdevice.results ? { results: { ...qdevice.results } } : {}),
  };
}

/** The attempt to connect failed at once. */
function fail(world: World, machine: QdeviceMachine): void {
  pause(world, machine);
  machine.qdevice.link = { state: 'failed' };
}

/** There is no connection: the node has no vote of the device, and tries again after a while. */
function pause(world: World, machine: QdeviceMachine): void {
  const { qdevice } = machine;
  const wasConnected = qdevice.link.state === 'connected';
  qdevice.link = { state: 'connecting' };
  step(world, machine, Math.round(qdevice.settings.heartbeat * PAUSE), 'try');
  if (wasConnected) tell(world, machine);
  else if (qdevice.castVote === null) schedulePoll(world, machine);
  qdevice.castVote = false;
}

/** Without qnetd the daemon polls only on its timer, so a new ring waits for up to half the device's timeout. */
function schedulePoll(world: World, { qdevice, name }: QdeviceMachine): void {
  const key = `qdevice.poll/${name}`;
  if (isPending(world, key)) return;
  const interval = Math.max(1, Math.round(qdevice.settings.timeout / 2));
  const elapsed = (world.now - (qdevice.polledSince ?? world.now)) % interval;
  schedule(world, interval - elapsed, 'qdevice.poll', { machine: name }, { key, machine: name });
}

/** Tells votequorum for its present ring. */
export function tell(world: World, machine: QdeviceMachine): void {
  const { qdevice, corosync } = machine;
  const castVote = qdevice.link.state === 'connected' && qdevice.castVote === true;
  cancelEvent(world, `qdevice.poll/${machine.name}`);
  qdevice.castVote = castVote;
  qdevice.polledSince = world.now;
  pollDevice(world, machine, { name: DEVICE, castVote, ring: corosync.totem.ring });
}

/** qnetd's answer. */
export function hearVote(world: World, machine: QdeviceMachine, ring: RingId, castVote: boolean): void {
  const { link } = machine.qdevice;
  if (link.state !== 'connected' || link.cutSince !== null || !sameRing(ring, machine.corosync.totem.ring)) return;
  machine.qdevice.castVote = castVote;
  tell(world, machine);
}

/** corosync has a new ring and waits until the device has spoken. */
export function newRing(world: World, machine: QdeviceMachine): void {
  const { link } = machine.qdevice;
  if (link.state !== 'connected') schedulePoll(world, machine);
  else if (link.cutSince === null && !beginHeuristics(world, machine, 'membership'))
    report(world, machine, link.server);
}

/** Tells qnetd whom this node sees. */
export function report(world: World, machine: QdeviceMachine, serverName: string): void {
  const server = entryOf(world.machines, serverName);
  if (hasQnetd(server)) hearMembers(world, server, machine.name, newsOf(machine));
}

/** Looks whether qnetd can still be reached. */
export function checkLink(world: World, machine: QdeviceMachine): void {
  const { link, settings } = machine.qdevice;
  if (link.state !== 'connected') return;
  const way = wayToServer(world, machine);
  const server = entryOf(world.machines, link.server);
  const open =
    way?.kind === 'connected' &&
    way.machine === link.server &&
    server?.qnetd?.pid === link.serverPid &&
    !isServerSuspended(world, link.server);
  if (open && !server.qnetd?.clients.some((client) => client.machine === machine.name)) {
    // qnetd has given this node up, so the node finds the connection closed and must not keep its vote.
    serverClosed(world, machine);
    return;
  }
  if (open === (link.cutSince === null)) return;
  const key = `qdevice.silent/${machine.name}`;
  if (open) {
    link.cutSince = null;
    cancelEvent(world, key);
    report(world, machine, link.server);
    return;
  }
  link.cutSince = world.now;
  // It notices when the next heartbeat but one is due.
  const { heartbeat } = settings;
  const next = heartbeat - ((world.now - link.since) % heartbeat);
  schedule(world, next + heartbeat, 'qdevice.silent', { machine: machine.name }, { key, machine: machine.name });
}

/** Makes up for the timers and messages that the daemon has missed while it stood still. */
export function catchUp(world: World, machine: QdeviceMachine): void {
  const { link } = machine.qdevice;
  if (link.state !== 'connected') {
    if (!isPending(world, `qdevice.connect/${machine.name}`)) step(world, machine, 0, 'try');
  } else if (link.cutSince !== null && !isPending(world, `qdevice.silent/${machine.name}`))
    serverIsSilent(world, machine);
  newRing(world, machine);
}

export function serverIsSilent(world: World, machine: QdeviceMachine): void {
  say(world, machine, "Server didn't send echo reply message on time");
  const { name, corosync, qdevice } = machine;
  // As recorded, such a node holds on to its connection, and to the vote for its ring, for as long as it has quorum.
  if (qdevice.settings.algorithm === 'lms' && corosync.settings.quorum.waitForAll && corosync.quorum.quorate) {
    const options = { key: `qdevice.silent/${name}`, machine: name };
    schedule(world, qdevice.settings.heartbeat, 'qdevice.silent', { machine: name }, options);
    return;
  }
  disconnect(world, machine);
  pause(world, machine);
}

export function serverClosed(world: World, machine: QdeviceMachine): void {
  if (machine.qdevice.link.state !== 'connected') return;
  say(world, machine, 'Server closed connection');
  disconnect(world, machine);
  pause(world, machine);
}

/** Closes the connection, as far as the other side still hears of it. */
function disconnect(world: World, machine: QdeviceMachine): void {
  const { link } = machine.qdevice;
  cancelEvent(world, `qdevice.silent/${machine.name}`);
  if (link.state !== 'connected' || link.cutSince !== null) return;
  const server = entryOf(world.machines, link.server);
  if (hasQnetd(server)) dismiss(world, server, machine.name);
}

/** The daemon is gone. In order: it takes its votes along; else votequorum has to notice. */
export function endQdevice(world: World, machine: Machine, orderly: boolean): void {
  if (hasQdevice(machine)) {
    disconnect(world, machine);
    if (orderly) unregisterDevice(world, machine, DEVICE);
    else startDeviceTimeout(world, machine);
  }
  for (const kind of ['connect', 'poll', 'silent', 'vote']) cancelEvent(world, `qdevice.${kind}/${machine.name}`);
  forgetHeuristics(world, machine.name);
  delete machine.qdevice;
}
