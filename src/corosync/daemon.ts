/** corosync.service: starting and stopping the corosync daemon. */

import { cancelEvents, schedule } from '../kernel/events';
import { record } from '../kernel/history';
import { randomInteger } from '../kernel/random';
import { entryOf } from '../kernel/records';
import { readFileIfThere } from '../machine/files';
import type { ServiceBehaviour, ServiceEnd, ServiceStart, ServiceTable } from '../machine/service';
import { noticeNotSimulated } from '../machine/support-notice';
import { serviceExited } from '../machine/units';
import { closeSockets, listen } from '../network/sockets';
import type { CorosyncNode, CorosyncSettings, CorosyncState } from '../world/corosync';
import type { Machine } from '../world/machine';
import type { Millis } from '../world/time';
import type { World } from '../world/world';
import { corosyncLog } from './journal';
import { configureLinks, examineLinks } from './links';
import { announce } from './membership';
import { broadcast } from './messages';
import type { CorosyncMachine } from './nodes';
import { hasEmptyNode, isCrashing, loadConfig } from './problems';
import { initialVotes } from './quorum';
import { optionLookup, providerFailure } from './quorum-options';
import { watchRejections } from './rejected-packets';
import { decodeSequence, enterRing, sequenceFile } from './ring';
import { addressOf } from './ring-addresses';
import { noticeConfiguration } from './setting-support';
import { linkNumbers } from './settings';
import { logExit, logLinks, logProblem, logServices, logUnloading, REFUSED_EXIT_STATUS } from './startup';
import { watchTokens } from './token';
import { canFormRing, interfaceAddress, logStall, logTransport } from './transport';

declare module '../kernel/events' {
  interface EventMap {
    /** A starting corosync reaches its next startup stage. */
    'corosync.start': { machine: string; pid: number; stage: StartStage };
  }
}

/** A daemon that will never run ends in `abort`, or stays in `stall`. */
type StartStage = 'announce' | 'run' | 'abort' | 'stall';

export const COROSYNC_UNIT = 'corosync.service';

/**
 * Durations of the startup stages in ms: until the first log lines, until the services run, until the first ring forms.
 */
const START_MS = { announce: [25, 60], run: 305, ready: 8 } as const;
/** Minimum and maximum ms that a clean shutdown takes after the services are unloaded. */
export const STOP_MS = [430, 520] as const;
/** Ms until corosync exits when its configuration is invalid. */
const FAIL_MS = 12;
/** Ms until a daemon that can't hear itself says so. */
const STALL_MS = 26_000;
/** Exit status when udp or udpu has no interface to bind to. */
const UNBOUND_EXIT_STATUS = 15;

const behaviour: ServiceBehaviour = {
  start(world, machine, pid): ServiceStart {
    const loaded = loadConfig(world, machine);
    if (loaded.kind === 'problem') {
      logProblem(world, machine, pid, loaded.problem);
      return { kind: 'failed', status: loaded.problem.status, after: FAIL_MS };
    }
    const { config, settings } = loaded;
    machine.corosync = initialState(world, machine, pid, settings, loaded.localNode, loaded.key);
    const first = randomInteger(world, START_MS.announce[0], START_MS.announce[1]);
    const starting = machine as CorosyncMachine;
    if (isCrashing(config)) {
      if (hasEmptyNode(config)) noticeNotSimulated(world, machine.name, "corosync's log of an empty node section");
      scheduleStartStage(world, machine, FAIL_MS, pid, 'abort');
      return { kind: 'asynchronous' };
    }

    const refusal = providerFailure(optionLookup(settings.entries), settings.nodes);
    const isBound = settings.transport === 'knet' || interfaceAddress(world, starting) !== null;
    if (!isBound || refusal !== null) {
      logTransport(world, starting);
      if (isBound) logServices(world, starting, refusal);
      machine.corosync = null;
      const status = isBound ? REFUSED_EXIT_STATUS : UNBOUND_EXIT_STATUS;
      return { kind: 'failed', status, after: first + START_MS.run };
    }

    scheduleStartStage(world, machine, first, pid, 'announce');
    if (!canFormRing(world, starting)) {
      scheduleStartStage(world, machine, STALL_MS, pid, 'stall');
      return { kind: 'asynchronous' };
    }
    scheduleStartStage(world, machine, first + START_MS.run, pid, 'run');
    return { kind: 'starting', readyAfter: first + START_MS.run + START_MS.ready };
  },

  stop(world, machine): Millis {
    const { corosync } = machine;
    if (corosync === null || corosync.phase !== 'running') return 0;
    leaveCluster(world, machine as CorosyncMachine);
    return randomInteger(world, STOP_MS[0], STOP_MS[1]);
  },

  ended(world, machine, how) {
    handleExit(world, machine, how);
  },
};

export const services: ServiceTable = { [COROSYNC_UNIT]: behaviour };

function scheduleStartStage(world: World, machine: Machine, delay: Millis, pid: number, stage: StartStage): void {
  schedule(world, delay, 'corosync.start', { machine: machine.name, pid, stage }, { machine: machine.name });
}

function initialState(
  world: World,
  machine: Machine,
  pid: number,
  settings: CorosyncSettings,
  localNode: CorosyncNode,
  key: string | null,
): CorosyncState {
  const { nodeId } = localNode;
  const stored = decodeSequence(readFileIfThere(machine, sequenceFile(nodeId)) ?? '');
  // A restarted daemon continues with the stored ring sequence number plus one.
  const ring = { representative: nodeId, sequence: stored + 1 };
  return {
    nodeId,
    pid,
    startedAt: world.now,
    phase: 'starting',
    frozenSince: null,
    settings,
    reloads: 0,
    localAddresses: localAddresses(world, machine, settings, localNode),
    links: {},
    totem: {
      state: 'gather',
      ring,
      members: [],
      gather: null,
      tokenMissingSince: null,
      highestSequence: ring.sequence,
      leftCleanly: [],
      synchronizing: false,
      counters: {
        gatherEntered: 1,
        commitEntered: 1,
        recoveryEntered: 0,
        operationalEntered: 0,
        operationalTokenLost: 0,
        consensusTimeouts: 0,
      },
    },
    quorum: initialVotes(settings, nodeId),
    known: {},
    key,
    cmap: {},
  };
}

/** Returns this node's address on each link. */
export function localAddresses(
  world: World,
  machine: Machine,
  settings: CorosyncSettings,
  node: CorosyncNode,
): Record<string, string> {
  const addresses: Record<string, string> = {};
  for (const number of linkNumbers(settings)) {
    const address = addressOf(world, machine.name, node.addresses[number]);
    if (address !== null) addresses[number] = address;
  }
  return addresses;
}

/** Runs one stage of corosync's startup. */
export function continueStart(world: World, machine: CorosyncMachine, stage: StartStage): void {
  if (stage === 'announce') logTransport(world, machine);
  else if (stage === 'run') runServices(world, machine);
  else if (stage === 'stall') logStall(world, machine);
  else serviceExited(world, machine.name, COROSYNC_UNIT, { kind: 'signal', signal: 'ABRT' });
}

function runServices(world: World, machine: CorosyncMachine): void {
  logServices(world, machine);
  noticeConfiguration(world, machine, machine.corosync.settings.entries);
  openSockets(machine);
  configureLinks(world, machine);
  logLinks(world, machine);
  const { corosync } = machine;
  corosync.phase = 'running';
  const { totem, nodeId } = corosync;
  enterRing(world, machine, {
    kind: 'form',
    ring: { representative: nodeId, sequence: totem.ring.sequence + 4 },
    members: [nodeId],
    previous: {},
  });
  recheckConnectivity(world);
}

/** Reopens corosync's UDP sockets, one for each configured link. */
export function openSockets(machine: CorosyncMachine): void {
  const { corosync } = machine;
  closeSockets(machine, COROSYNC_UNIT);
  for (const [number, address] of Object.entries(corosync.localAddresses)) {
    const port = entryOf(corosync.settings.totem.interfaces, number)?.port;
    if (port === undefined) continue;
    const { pid } = corosync;
    listen(machine, {
      protocol: 'udp',
      address,
      port,
      process: 'corosync',
      pid,
      fd: 29 + Number(number),
      unit: COROSYNC_UNIT,
    });
  }
}

/** Notifies the other nodes, unloads the services and stops sending. The process exits later. */
export function leaveCluster(world: World, machine: CorosyncMachine, bySysadmin = true): void {
  const { corosync } = machine;
  if (bySysadmin) {
    corosyncLog(world, machine, 'CFG', `Node ${corosync.nodeId} was shut down by sysadmin`);
    broadcast(world, machine, { kind: 'shutdown' });
  }
  broadcast(world, machine, { kind: 'leave' });
  logUnloading(world, machine);
  record(world, 'corosync.stopping', machine.name, { nodeId: corosync.nodeId });
  corosync.phase = 'leaving';
  corosync.totem.state = 'gather';
  corosync.totem.gather = null;
  cancelOwnEvents(world, machine);
}

function handleExit(world: World, machine: Machine, how: ServiceEnd): void {
  cancelOwnEvents(world, machine);
  if (machine.corosync === null) return;
  const running = machine as CorosyncMachine;
  if (how.kind === 'signal' && how.signal === 'TERM' && running.corosync.phase === 'running') {
    corosyncLog(world, running, 'MAIN', 'Node was shut down by a signal');
    leaveCluster(world, running);
  }
  const orderly = how.kind === 'signal' ? how.signal === 'TERM' : how.kind === 'stopped' || how.status === 0;
  if (orderly) logExit(world, running);
  record(world, 'corosync.ended', machine.name, {
    how: how.kind,
    ...(how.kind === 'signal' ? { signal: how.signal } : {}),
  });
  closeSockets(machine, COROSYNC_UNIT);
  machine.corosync = null;
  announce(world, machine, { kind: 'ended' });
  recheckConnectivity(world);
}

/** Cancels a daemon's pending events, except the notifications to its clients. */
function cancelOwnEvents(world: World, machine: Machine): void {
  cancelEvents(
    world,
    ({ machine: of, type }) => of === machine.name && type.startsWith('corosync.') && type !== 'corosync.announce',
  );
}

/** Re-evaluates the links, rejected packets and tokens of all daemons. */
export function recheckConnectivity(world: World): void {
  examineLinks(world);
  watchRejections(world);
  watchTokens(world);
}
