/** When knet takes a link down or brings it up, after the network has changed. */
import { randomInteger } from '../kernel/random';
import type { InterfaceSettings, LinkState } from '../world/corosync';
import type { Weakness } from '../world/fault';
import type { World } from '../world/world';
import {
  CHECK_MS,
  GRACE_MS,
  interruptsPongs,
  lostPingsDelay,
  nextFailure,
  PINGS_FORGIVEN,
  quickestRecovery,
  tallyOf,
} from './heartbeats';
import type { Daemon } from './nodes';

/** Minimum and maximum ms until knet marks a link down when its pings get `port unreachable`. */
const REFUSED_MS = [80, 650] as const;
/** Fixed delay before a link comes up, in addition to the time that the pings take. */
const UP_BASE_MS = 240;

/** A node's position in its ping interval (0 to 1), and the ms until it next checks its links. */
export interface PingPhase {
  phase: number;
  check: number;
}

/** Whether a link works in both directions, works at least outbound, or has its packets refused. */
export interface Connectivity {
  passes: boolean;
  sends: boolean;
  refused: boolean;
  weakness?: Weakness | undefined;
}

/** Records a change in a link's connectivity, and what will follow from it. */
export function applyConnectivity(
  world: World,
  machine: Daemon,
  link: LinkState,
  settings: InterfaceSettings,
  now: Connectivity,
  moment: () => PingPhase,
): void {
  const isKnet = machine.corosync.settings.transport === 'knet';
  const isInterrupted = interruptsPongs(link, now.weakness, settings);
  const passed = link.passes;
  const lasted = world.now - (link.heartbeats?.until ?? 0);

  link.heartbeats = tallyOf(world.now, machine.corosync.startedAt, link, settings);
  link.sends = now.sends;
  link.passes = now.passes;
  if (now.weakness) link.weakness = now.weakness;
  else delete link.weakness;

  if (now.passes !== passed) {
    const phase = moment();
    if (isKnet) detectChange(world, link, settings, now, phase);
    else link.dueAt = link.connected === link.passes ? null : world.now;
  } else if (link.passes && !link.connected && isKnet) {
    link.dueAt = world.now + quickestRecovery(settings) + lostPingsDelay(world, link, settings);
  }

  delete link.failsAt;
  if (!isKnet || !link.passes || !link.connected) return;

  if (!passed && link.dueAt !== null && lasted < machine.corosync.settings.totem.tokenRetransmit) {
    // The outage has cost a ping, but the token gets through until the link goes down for that.
    link.failsAt = link.dueAt;
    link.dueAt = null;
  } else if (isInterrupted) {
    link.failsAt = world.now + Math.max(0, Math.floor(settings.pingTimeout - moment().phase * settings.pingInterval));
  } else {
    expectFailure(world, link, settings);
  }
}

function expectFailure(world: World, link: LinkState, settings: InterfaceSettings): void {
  const time = nextFailure(world, link, settings);
  if (time !== undefined) link.failsAt = time;
}

/** Sets the time at which knet notices that a link has begun or ceased to pass packets. */
function detectChange(
  world: World,
  link: LinkState,
  settings: InterfaceSettings,
  now: Connectivity,
  { phase, check }: PingPhase,
): void {
  if (now.passes) {
    const unnoticed = link.connected && link.pingLostAt !== null && world.now < link.pingLostAt;
    link.pingLostAt = null;
    if (unnoticed) link.dueAt = null;
    else if (!link.connected)
      link.dueAt = world.now + upDelay(settings, phase, check) + lostPingsDelay(world, link, settings);
    return;
  }
  if (!link.connected) {
    link.dueAt = null;
    return;
  }
  const forgiven = world.now < (link.graceUntil ?? 0) ? PINGS_FORGIVEN : 0;
  const sincePing = Math.floor((phase - forgiven) * settings.pingInterval);
  link.pingLostAt = world.now + settings.pingInterval - sincePing;
  link.dueAt = now.refused
    ? world.now + REFUSED_MS[0] + Math.floor(phase * (REFUSED_MS[1] - REFUSED_MS[0]))
    : world.now + Math.max(0, settings.pingTimeout - sincePing) + check;
}

/** A link needs `pongCount` answers, counted from the next ping, which is up to a ping interval away. */
function upDelay(settings: InterfaceSettings, phase: number, check: number): number {
  const pongs = Math.max(1, settings.pongCount) + phase;
  return UP_BASE_MS + Math.floor(settings.pingInterval * pongs) + check;
}

export function takeDown(world: World, link: LinkState, settings: InterfaceSettings | undefined): void {
  link.connected = false;
  link.downCount++;
  // The network may have recovered since the first ping was lost, in which case the link comes up again.
  if (link.passes) link.dueAt = world.now + (settings ? recoveryDelay(world, link, settings) : 0);
  delete link.failsAt;
}

function recoveryDelay(world: World, link: LinkState, settings: InterfaceSettings): number {
  if (link.weakness) return quickestRecovery(settings) + lostPingsDelay(world, link, settings);
  if (link.failsAt !== undefined) return quickestRecovery(settings);
  return upDelay(settings, randomInteger(world, 0, 999) / 1000, randomInteger(world, 0, CHECK_MS));
}

/** `pings` are the link's settings, if its transport has pings. */
export function bringUp(world: World, link: LinkState, pings: InterfaceSettings | undefined): void {
  link.connected = true;
  link.upCount++;
  if (!pings) return;

  if (link.downCount > 0) link.graceUntil = world.now + GRACE_MS;
  expectFailure(world, link, pings);
}
