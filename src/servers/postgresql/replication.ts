// Streaming has no heartbeat. It advances when a server writes, when the network changes and when a timer ends.

import { changedMachines } from '../../kernel/changed-machines';
import { type EventHandlers, schedule } from '../../kernel/events';
import type { Reaction } from '../../kernel/kernel';
import { weakMemoize } from '../../kernel/memoize';
import { exists, normalizePath, removeFileIfThere } from '../../machine/files';
import { recordsOf } from '../../machine/process-records';
import { checkEstablished } from '../../network/reach';
import type { Link, Sender, StreamEnd } from '../../world/database';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { serversOn } from '../sql/server';
import { archiveNext } from './archive';
import { Instance } from './instance';
import { LOST } from './login';
import type { Postmaster } from './postmaster';
import { endOfLog, findLog, receive } from './receiver';
import { endRecovery, RECEIVER_TERMINATED, replay, stopReceiver } from './recovery';
import { stopSender, updateSender } from './sender';
import { isReplicated, releaseCommits } from './synchronous';

const TRIGGER_POLL_MS = 5000;

const instancesIn = (world: World) =>
  Object.values(world.machines).flatMap((machine) =>
    ['off', 'paused', 'crashed'].includes(machine.power)
      ? []
      : serversOn<Postmaster>(machine, 'postgres').map((server) => new Instance(world, machine, server)),
  );

const leadsTo = (link: Link, { machine, server, isRunning }: Instance) =>
  isRunning && link.machine === machine.name && link.boot === machine.boot && link.pid === server.pid;

const isStopped = ({ machine }: Instance, pid: number) => machine.processes[pid]?.state === 'T';

/** Where a connection's packets arrive now, and after how many ms. Undefined: nowhere. */
function routeOf(world: World, link: Link, port: number): { machine: string; latency: number } | undefined {
  if (link.address === undefined) return { machine: link.machine, latency: 0 };
  const way = checkEstablished(world, link.from, link.address, port);
  return way.kind === 'connected' ? { machine: way.machine, latency: Math.floor(way.latencyMs) } : undefined;
}

/** Sets a timer if there is time left. */
function hasTimedOut(instance: Instance, { pid, silentSince }: StreamEnd, setting: string): boolean {
  const { now } = instance.world;
  const timeout = instance.amount(setting);
  if (timeout <= 0) return false;
  const remaining = (silentSince ?? now) + timeout - now;
  if (remaining > 0) instance.startTimer(`timeout-${pid}`, remaining);
  return remaining <= 0;
}

/** The server that a standby hears from. Closes a connection that was reset or has been silent for too long. */
function checkReceiver(standby: Instance, all: readonly Instance[]) {
  const { world, machine, server } = standby;
  const { receiver } = server;
  if (!receiver || isStopped(standby, receiver.pid)) return undefined;
  const upstream = all.find((each) => leadsTo(receiver.link, each));
  const route = routeOf(world, receiver.link, receiver.port);
  if (!machine.processes[receiver.pid]) stopReceiver(standby, RECEIVER_TERMINATED);
  else if (!route || (upstream && isStopped(upstream, receiver.senderPid))) {
    standby.update({ receiver: { ...receiver, silentSince: receiver.silentSince ?? world.now } });
    if (hasTimedOut(standby, receiver, 'wal_receiver_timeout'))
      stopReceiver(standby, 'FATAL:  terminating walreceiver due to timeout');
  } else if (route.machine === upstream?.machine.name && upstream.machine.processes[receiver.senderPid]) {
    standby.update({ receiver: { ...receiver, silentSince: undefined } });
    return { upstream, senderPid: receiver.senderPid, latency: route.latency };
  } else stopReceiver(standby, `FATAL:  could not receive data from WAL stream: ${LOST}`);
  return undefined;
}

function checkSender(instance: Instance, sender: Sender, all: readonly Instance[]): void {
  const { world, machine, server } = instance;
  const { pid, link } = sender;
  const standby = all.find(
    ({ server: { receiver } }) => receiver?.senderPid === pid && leadsTo(receiver.link, instance),
  );
  const isHeard =
    routeOf(world, link, server.port)?.machine === machine.name &&
    !(standby && isStopped(standby, standby.server.receiver?.pid ?? 0));
  if (!machine.processes[pid] || (isHeard && !standby)) stopSender(instance, pid);
  else if (!isHeard && hasTimedOut(instance, sender, 'wal_sender_timeout')) {
    instance.log('LOG:  terminating walsender process due to replication timeout');
    stopSender(instance, pid);
  } else updateSender(instance, pid, { silentSince: isHeard ? undefined : (sender.silentSince ?? world.now) });
}

function checkTrigger(standby: Instance): void {
  const { world, machine, server } = standby;
  const file = standby.setting('promote_trigger_file');
  if (!file) return;
  const path = normalizePath(file, server.datadir);
  if (exists(machine, path)) {
    standby.log(`LOG:  promote trigger file found: ${file}`);
    removeFileIfThere(machine, path, world.epoch + world.now);
    endRecovery(standby);
  } else standby.startTimer('trigger', TRIGGER_POLL_MS);
}

function advanceStandby(standby: Instance, all: readonly Instance[]): void {
  if (!standby.server.receiver) findLog(standby);
  const stream = checkReceiver(standby, all);
  const isStreaming = stream && receive(standby, stream.upstream, stream.latency);
  replay(standby);
  const { position: flushed, replayed } = standby.control;
  if (stream)
    updateSender(
      stream.upstream,
      stream.senderPid,
      isStreaming ? { isStreaming, flushed, replayed } : { isStreaming: false },
    );
  checkTrigger(standby);
}

/** Does all that is due on every server. */
export function replicate(world: World): void {
  const all = instancesIn(world);
  for (const instance of all) for (const sender of instance.server.senders ?? []) checkSender(instance, sender, all);
  for (const instance of all) if (instance.server.isStandby) instance.inBackground(() => advanceStandby(instance, all));
  for (const instance of all) {
    if (instance.server.isStandby || !instance.isRunning) continue;
    releaseCommits(instance, (commit) => isReplicated(instance, commit));
    archiveNext(instance);
  }
}

/** A server that shuts down cleanly first sends the rest of its log to the standbys that it can reach. */
export function finishStreaming(instance: Instance): void {
  const all = instancesIn(instance.world);
  for (const standby of all) {
    const link = standby.server.receiver?.link;
    if (!link || !leadsTo(link, instance) || !checkReceiver(standby, all)) continue;
    standby.inBackground(() => {
      receive(standby, instance, 0);
      replay(standby);
      stopReceiver(
        standby,
        `${endOfLog(standby)}\nFATAL:  could not send end-of-streaming message to primary: ${LOST}`,
      );
    });
  }
}

export const handlers: EventHandlers = { 'postgres.wake': replicate, 'connectivity.changed': replicate };

const workerStates = weakMemoize((processes: Machine['processes']) =>
  recordsOf(processes)
    .filter(({ command }) => command.startsWith('postgres: ') && / wal(sender|receiver)/.test(command))
    .map(({ pid, state }) => pid + state)
    .join(),
);

/** Notices a walsender or walreceiver that was killed, stopped or continued. */
export const workerWatcher: Reaction = {
  concerns: (before, after) =>
    changedMachines(before, after).some(
      ({ old, now }) =>
        old && old.processes !== now.processes && workerStates(old.processes) !== workerStates(now.processes),
    ),
  react: (world) => schedule(world, 1, 'postgres.wake', {}, { key: 'postgres.wake' }),
};
