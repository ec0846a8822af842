/** What dlm_controld makes of corosync's memberships: who has failed, and when it is safe to take over their locks. */
import type { CorosyncMachine } from '../../../corosync/nodes';
import { requestKill } from '../../../corosync/services';
import { schedule } from '../../../kernel/events';
import { entryOf } from '../../../kernel/records';
import { logTo } from '../../../machine/log';
import { requestFencing } from '../../../pacemaker/fencer/request';
import { hasPacemaker } from '../../../pacemaker/peers';
import { resumeLockspaces } from '../../../storage/lockspaces';
import type { DlmDaemon, DlmPeer, DlmState } from '../../../world/dlm';
import type { Machine } from '../../../world/machine';
import type { Millis } from '../../../world/time';
import type { World } from '../../../world/world';

declare module '../../../kernel/events' {
  interface EventMap {
    /** dlm_controld sees to the fencing of failed nodes, where Pacemaker hasn't. */
    'dlm.fence': { machine: string };
  }
}

const FENCE_DELAY_MS = 3000;
const FENCE_TIMEOUT_MS = 120_000;

export type Node = CorosyncMachine & { dlm: DlmState & { daemon: DlmDaemon } };

export const isNode = (machine: Machine | undefined): machine is Node => !!machine?.dlm?.daemon && !!machine.corosync;

/** The daemon tells time in seconds since the boot; 0 is never. */
export const uptime = (machine: Machine, time: Millis | undefined): number =>
  time === undefined ? 0 : Math.floor((time - machine.bootedAt) / 1000);

export function say(world: World, machine: Machine, text: string, pid = machine.dlm?.daemon?.pid ?? 0): void {
  const unit = machine.processes[pid]?.unit ?? null;
  logTo(world, machine, { identifier: 'dlm_controld', pid, unit, message: `${uptime(machine, world.now)} ${text}` });
}

export function peersIn({ dlm }: Node, state: DlmPeer['state']): [id: number, peer: DlmPeer][] {
  return Object.entries(dlm.daemon.peers)
    .filter(([, peer]) => peer.state === state)
    .map(([id, peer]) => [Number(id), peer]);
}

/** The daemons in a machine's ring, its own too. */
export function ringOf(world: World, { corosync: own }: CorosyncMachine): Node[] {
  return Object.values(world.machines)
    .filter(isNode)
    .filter(
      ({ corosync: { nodeId, settings, quorum, key } }) =>
        settings.clusterName === own.settings.clusterName &&
        key === own.key &&
        own.quorum.members.includes(nodeId) &&
        quorum.members.includes(own.nodeId),
    );
}

/** A daemon is gone: with a goodbye, or with whatever locks it held. */
export function lose(world: World, node: Node, id: number, isClean: boolean): void {
  const { daemon, lockspaces } = node.dlm;
  const peer = daemon.peers[id];
  if (peer?.state !== 'member') return;
  peer.state = isClean || !daemon.needsFencing ? 'gone' : 'failed';
  peer.removedAt = world.now;
  if (!isClean) peer.failedAt = world.now;
  for (const space of lockspaces) if (space.members.includes(id)) space.failed.push(id);
}

export function noteFenced(world: World, node: Node, id: number): void {
  const peer = node.dlm.daemon.peers[id];
  if (peer?.state !== 'failed') return;
  Object.assign(peer, { state: 'gone', fencedAt: world.now });
  say(
    world,
    node,
    `fence status ${id} receive 0 from ${actorOf(node)} walltime ${Math.floor((world.epoch + world.now) / 1000)} local ${uptime(node, world.now)}`,
  );
}

/** The member that acts for all. */
export const actorOf = (node: Node): number | undefined => peersIn(node, 'member')[0]?.[0];

const nameOf = ({ corosync }: Node, id: number) =>
  corosync.settings.nodes.find(({ nodeId }) => nodeId === id)?.name ?? `${id}`;

/** Fencings of a peer since it came, as far as the fencer of any member knows. */
function fencingsOf(world: World, node: Node, id: number, since: Millis) {
  return peersIn(node, 'member')
    .flatMap(([, { machine }]) => entryOf(world.machines, machine)?.pacemaker?.fencing ?? [])
    .filter(
      ({ target, action, state, completedAt }) =>
        target === nameOf(node, id) && action !== 'on' && (state === 'pending' || completedAt >= world.epoch + since),
    );
}

/** Two parts that went on without each other can't be one again: the smaller has to go. Equal ones wait until one is fenced. */
function meetAgain(world: World, node: Node, other: Node): void {
  const { nodeId } = other.dlm.daemon;
  say(world, node, `daemon node ${nodeId} stateful merge`);
  const lead = peersIn(node, 'member').length - peersIn(other, 'member').length;
  const peer = node.dlm.daemon.peers[nodeId];
  if (lead <= 0 && peer) peer.mergedAt = world.now;
  if (actorOf(node) !== node.dlm.daemon.nodeId || lead <= 0) return;
  say(world, node, `daemon node ${nodeId} kill due to stateful merge`);
  requestKill(world, node, nodeId);
}

/** Whether it waits after a merge that it can't resolve by itself, as its part wasn't the larger. */
export const awaitsMerge = (node: Node): boolean =>
  peersIn(node, 'failed').some(([, { mergedAt = -1, failedAt = 0 }]) => mergedAt >= failedAt);

function review(world: World, node: Node): void {
  const { name, dlm, corosync } = node;
  const { peers } = dlm.daemon;
  for (const [id] of peersIn(node, 'member')) if (!corosync.quorum.members.includes(id)) lose(world, node, id, false);
  for (const other of ringOf(world, node)) {
    const { nodeId, startedAt } = other.dlm.daemon;
    if (peers[nodeId]?.startedAt !== startedAt) {
      lose(world, node, nodeId, false);
      peers[nodeId] = { ...peers[nodeId], machine: other.name, startedAt, state: 'member', addedAt: world.now };
    } else if (peers[nodeId].state !== 'member') meetAgain(world, node, other);
    // Who comes late learns whom the others wait for.
    for (const [id, peer] of peersIn(other, 'failed')) peers[id] ??= { ...peer };
  }
  for (const [id, { addedAt }] of peersIn(node, 'failed'))
    if (fencingsOf(world, node, id, addedAt).some(({ state }) => state === 'success')) noteFenced(world, node, id);
  if (peersIn(node, 'failed').length > 0)
    schedule(world, FENCE_DELAY_MS, 'dlm.fence', { machine: name }, { machine: name, key: `dlm:${name}` });
  resumeLockspaces(world, node);
}

/** Makes all daemons in a machine's ring re-evaluate membership, quorum and fencing. */
export function reviewRing(world: World, machine: Machine | undefined): void {
  if (machine?.dlm && machine.corosync)
    for (const node of ringOf(world, machine as CorosyncMachine)) review(world, node);
}

/** Asks Pacemaker's fencer once for each failure, as dlm_stonith does. */
export function fenceFailed(world: World, node: Node): void {
  const { nodeId, pid } = node.dlm.daemon;
  const ring = ringOf(world, node).map(({ name }) => name);
  for (const [id, { machine, failedAt = 0 }] of peersIn(node, 'failed')) {
    if (!node.corosync.quorum.quorate) say(world, node, 'fence work wait for quorum');
    else if (
      actorOf(node) === nodeId &&
      !ring.includes(machine) &&
      fencingsOf(world, node, id, failedAt).length === 0
    ) {
      say(
        world,
        node,
        `fence request ${id} pid ${pid} nodedown time ${Math.floor((world.epoch + failedAt) / 1000)} fence_all dlm_stonith`,
      );
      if (hasPacemaker(node))
        requestFencing(world, node, {
          target: nameOf(node, id),
          action: 'reboot',
          client: `stonith-api.${pid}`,
          timeoutMs: FENCE_TIMEOUT_MS,
        });
      else say(world, node, `fence request ${id} no actor`);
    }
  }
}
