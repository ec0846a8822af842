/** Handles the messages of the cfg and votequorum services, and the requests that tools send to the local corosync. */

import { schedule } from '../kernel/events';
import { record } from '../kernel/history';
import { plain } from '../kernel/plain';
import { randomInteger } from '../kernel/random';
import { entryOf } from '../kernel/records';
import { unitLog } from '../machine/systemd/state';
import { serviceExited } from '../machine/units';
import type { CorosyncSettings } from '../world/corosync';
import type { Machine } from '../world/machine';
import type { World } from '../world/world';
import { COROSYNC_UNIT, leaveCluster, localAddresses, openSockets, recheckConnectivity, STOP_MS } from './daemon';
import { receiveJoin, receiveLeave, receiveMerge } from './gather';
import { corosyncLog } from './journal';
import { addressOf, configureLinks } from './links';
import { announce } from './membership';
import { type Message, multicast } from './messages';
import type { CorosyncMachine } from './nodes';
import { type ConfigProblem, reloadConfig } from './problems';
import { cancelWaiting, reloadVotes, setExpected, setVotes } from './quorum';
import { optionLookup, quorumOptions, quorumWarnings } from './quorum-options';
import { enterRing } from './ring';
import { noticeConfiguration } from './setting-support';
import { logReloadedLinks } from './startup';

/** Dispatches a message from another daemon, or from this daemon to itself. */
export function receive(world: World, machine: CorosyncMachine, from: number, message: Message): void {
  if (machine.corosync.phase === 'leaving') return;
  switch (message.kind) {
    case 'join':
      receiveJoin(world, machine, from, message);
      break;
    case 'form':
      enterRing(world, machine, message);
      break;
    case 'merge':
      receiveMerge(world, machine, from, message.ring);
      break;
    case 'leave':
      receiveLeave(world, machine, from);
      break;
    case 'shutdown':
      corosyncLog(world, machine, 'CFG', `Node ${from} was shut down by sysadmin`);
      announce(world, machine, { kind: 'leaving', nodeId: from });
      break;
    case 'reload':
      reload(world, machine, from);
      break;
    case 'expected-votes':
      setExpected(world, machine, message.votes);
      break;
    case 'node-votes':
      setVotes(world, machine, message.nodeId, message.votes);
      break;
    case 'cancel-waiting':
      cancelWaiting(world, machine);
      break;
    case 'kill':
      if (message.nodeId === machine.corosync.nodeId) exitOnKillRequest(world, machine, from);
      break;
  }
}

/** Asks all members to reload corosync.conf (`corosync-cfgtool -R`). */
export function requestReload(world: World, machine: CorosyncMachine): void {
  multicast(world, machine, { kind: 'reload' });
}

/** Asks all members to set their expected votes. */
export function requestExpectedVotes(world: World, machine: CorosyncMachine, votes: number): void {
  multicast(world, machine, { kind: 'expected-votes', votes });
}

/** Asks all members to set a node's number of votes. */
export function requestNodeVotes(world: World, machine: CorosyncMachine, nodeId: number, votes: number): void {
  multicast(world, machine, { kind: 'node-votes', nodeId, votes });
}

/** Cancels wait_for_all in the whole partition (cmap key quorum.cancel_wait_for_all). */
export function requestCancelWaiting(world: World, machine: CorosyncMachine): void {
  multicast(world, machine, { kind: 'cancel-waiting' });
}

/** The `totem` keys that can only be changed by a restart, in the order in which corosync checks them. */
const FIXED_KEYS = ['threads', 'ip_version', 'rrp_mode', 'netmtu', 'cluster_name', 'transport'];

/** Returns the error that corosync logs when it reloads an invalid configuration. */
function reloadError({ kind, message }: ConfigProblem): string {
  if (kind === 'file') return `Unable to reload config file: ${message}`;
  return `${/^crypto_/.test(message) ? 'Crypto configuration' : 'Configuration'} is not valid: ${message}`;
}

/**
 * Returns an error if a reload would change the transport or an address of an existing link, which corosync forbids.
 */
function linkRefusal(world: World, machine: CorosyncMachine, settings: CorosyncSettings): string | null {
  const before = machine.corosync.settings;
  for (const [number, { transport }] of Object.entries(before.totem.interfaces)) {
    if ((entryOf(settings.totem.interfaces, number)?.transport ?? transport) !== transport)
      return `New config has different knet transport for link ${number}.`;
    for (const node of before.nodes) {
      const wanted = entryOf(settings.nodes.find(({ nodeId }) => nodeId === node.nodeId)?.addresses, number);
      const [from, to] = [entryOf(node.addresses, number), wanted].map((name) => addressOf(world, machine.name, name));
      if (from && to && from !== to)
        return `new config has different address for link ${number} (addr changed from ${from} to ${to}).`;
    }
  }
  return null;
}

/**
 * Reloads corosync.conf. The transport, some votequorum options and knet's ping timers cannot change at run time and
 * keep their values. An invalid configuration changes nothing.
 */
function reload(world: World, machine: CorosyncMachine, requester: number): void {
  const { corosync } = machine;
  corosyncLog(world, machine, 'CFG', `Config reload requested by node ${requester}`);
  const loaded = reloadConfig(world, machine);
  if (loaded.kind === 'problem') {
    corosyncLog(world, machine, 'CFG', reloadError(loaded.problem), 'error');
    return;
  }
  const before = corosync.settings;
  const { settings } = loaded;
  for (const name of FIXED_KEYS) {
    const valueIn = ({ entries }: CorosyncSettings) => entries.findLast(({ key }) => key === `totem.${name}`)?.value;
    if (valueIn(before) !== valueIn(settings))
      corosyncLog(
        world,
        machine,
        'CFG',
        `Modified entry 'totem.${name}' in corosync.conf cannot be changed at run-time`,
      );
  }
  settings.transport = before.transport;
  const refusal = linkRefusal(world, machine, settings);
  if (refusal !== null) {
    corosyncLog(world, machine, 'TOTEM', `${refusal} Internal value was NOT changed.`, 'error');
    const why =
      'To reconfigure an interface it must be deleted and recreated. A working interface needs to be available to corosync at all times';
    corosyncLog(world, machine, 'CFG', `Cannot configure new interface definitions: ${why}`, 'error');
    return;
  }
  for (const [number, old] of Object.entries(before.totem.interfaces)) {
    const now = entryOf(settings.totem.interfaces, number);
    if (now) {
      now.pingInterval = old.pingInterval;
      now.pingTimeout = old.pingTimeout;
    }
  }
  for (const key of ['lastManStanding', 'allowDownscale'] as const) {
    settings.quorum[key] = before.quorum[key];
  }
  // Unless it was set explicitly, wait_for_all follows two_node.
  const explicit = optionLookup(before.entries)('wait_for_all') !== undefined;
  settings.quorum.waitForAll = explicit ? before.quorum.waitForAll : settings.quorum.twoNode;
  recheckTieBreaker(world, machine, settings);
  const sameVotes = JSON.stringify([before.nodes, before.quorum]) === JSON.stringify([settings.nodes, settings.quorum]);
  corosync.settings = settings;
  corosync.key = loaded.key;
  corosync.reloads++;
  record(world, 'corosync.reloaded', machine.name, { requester });
  corosync.localAddresses = localAddresses(world, machine as Machine, settings, loaded.localNode);
  openSockets(machine);
  noticeConfiguration(world, machine, settings.entries);
  const known = Object.keys(corosync.links);
  configureLinks(world, machine);
  const added = Object.keys(corosync.links).filter((peer) => !known.includes(peer));
  const sameCrypto = JSON.stringify(before.crypto) === JSON.stringify(settings.crypto);
  logReloadedLinks(world, machine, added.map(Number), sameCrypto ? null : settings.crypto);
  if (!sameVotes) reloadVotes(world, machine);
  recheckConnectivity(world);
}

/** A reload can't set or clear auto_tie_breaker, but suspends it for as long as the number of votes is odd. */
function recheckTieBreaker(world: World, machine: CorosyncMachine, settings: CorosyncSettings): void {
  const isOption = ({ key }: { key: string }) => key === 'quorum.auto_tie_breaker';
  const atStart = plain(machine.corosync.settings.entries).filter(isOption);
  settings.entries = [...settings.entries.filter((entry) => !isOption(entry)), ...atStart];

  const given = optionLookup(settings.entries);
  settings.quorum.autoTieBreaker = quorumOptions(given, settings.nodes).autoTieBreaker;
  for (const { priority, text } of quorumWarnings(given, settings.nodes))
    corosyncLog(world, machine, 'VOTEQ', text, priority);
}

declare module '../kernel/events' {
  interface EventMap {
    /** A daemon exits after it was told to stop by `corosync-cfgtool -H`. */
    'corosync.exit': { machine: string };
  }
}

/** Tells a member's corosync to exit at once (`corosync-cfgtool -k`). */
export function requestKill(world: World, machine: CorosyncMachine, nodeId: number): void {
  multicast(world, machine, { kind: 'kill', nodeId });
}

/** Exit status of a daemon after a fatal error. */
const FATAL_STATUS = 255;

function exitOnKillRequest(world: World, machine: CorosyncMachine, killer: number): void {
  corosyncLog(world, machine, 'CFG', `Killed by node ${killer} : Killed by corosync-cfgtool`, 'error');
  serviceExited(world, machine.name, COROSYNC_UNIT, { kind: 'exited', status: FATAL_STATUS });
}

/** Shuts corosync down cleanly without systemd, for `corosync-cfgtool -H` or an outdated configuration. */
export function shutDown(world: World, machine: CorosyncMachine, bySysadmin = true): void {
  if (machine.corosync.phase !== 'running') return;
  leaveCluster(world, machine, bySysadmin);
  const { name } = machine;
  schedule(world, randomInteger(world, STOP_MS[0], STOP_MS[1]), 'corosync.exit', { machine: name }, { machine: name });
}

/**
 * Exits corosync after a shutdown that bypassed systemd. The unit fails, because `ExecStop=` then finds nothing to
 * stop.
 */
export function exitAfterShutdown(world: World, machine: Machine): void {
  const unit = machine.units[COROSYNC_UNIT];
  if (unit?.active === 'active') {
    unitLog(
      world,
      machine,
      COROSYNC_UNIT,
      `${COROSYNC_UNIT}: Control process exited, code=exited, status=1/FAILURE`,
      5,
    );
    unit.result = 'exit-code';
  }
  serviceExited(world, machine.name, COROSYNC_UNIT, { kind: 'exited', status: 0 });
}
