import { weakMemoizeBy } from '../../kernel/memoize';
import { entryOf } from '../../kernel/records';
import type { Pause } from '../../kernel/runtime';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import type { Cluster, ClusterNode } from '../facts/clusters';
import { modelOf } from '../facts/model';
import { hasKeyToUsedDisk, keyedDisks } from '../facts/san';
import { on } from './cause';
import { experiment, pauseOf, TIMED_OUT } from './experiment';
import { withOnlyLevel } from './only-level';

/** What happens when another node asks the fencer to reboot a node. */
export type FenceOutcome =
  /** `seconds`: from the request until the node lost its power or, with fabric fencing, the fencer's confirmation. */
  | { readonly is: 'fenced'; readonly seconds: number }
  | { readonly is: 'wrong-machine'; readonly machine: string }
  /** `isFalseSuccess`: the fencer confirmed it, but the node never went down. `isLate`: it was still under way at the time limit. */
  | { readonly is: 'failed'; readonly isFalseSuccess?: boolean; readonly isLate?: boolean }
  | { readonly is: 'disabled' };

export const isFencingEnabled = ({ cib }: Cluster): boolean => modelOf(cib).options.stonithEnabled;

/** The nodes that could carry out the fencing of a node. */
export const peersOf = ({ nodes }: Cluster, target: ClusterNode): ClusterNode[] =>
  nodes.filter(({ name, online, machine }) => name !== target.name && online && machine.power === 'running');

/** Fences a node in a copy of the world, and watches which machines are hit. */
export const tryFencing = weakMemoizeBy(
  (world: World, cluster: Cluster, target: ClusterNode, pause?: Pause) => fence(world, cluster, target, pause),
  (_cluster, target, _pause?) => target.name,
);

/** The same with only these devices, as one level, and with the cluster's own `stonith-action`. */
export const tryFencingThrough = (
  world: World,
  cluster: Cluster,
  target: ClusterNode,
  devices: readonly string[],
  pause?: Pause,
): Promise<FenceOutcome> => fence(world, cluster, target, pause, devices);

async function fence(
  world: World,
  cluster: Cluster,
  target: ClusterNode,
  pause = pauseOf(world),
  devices?: readonly string[],
): Promise<FenceOutcome> {
  if (!isFencingEnabled(cluster)) return { is: 'disabled' };
  const [peer] = peersOf(cluster, target);
  if (!peer) return { is: 'failed' };
  // The cluster may be fencing its offline nodes at the same time.
  const bystanders = Object.values(world.machines).filter(
    (machine) =>
      machine !== target.machine &&
      machine.power === 'running' &&
      !cluster.nodes.some((node) => node.machine === machine && !node.online),
  );
  const seen: { hitAt?: number; bystander?: Machine } = {};
  const watch = (moment: World) => {
    if (isHit(target.machine, moment)) seen.hitAt ??= moment.now;
    seen.bystander ??= bystanders.find((machine) => isHit(machine, moment));
  };
  const staysOff = devices && modelOf(cluster.cib).options.stonithAction !== 'reboot';
  const request = `stonith_admin ${staysOff ? '--fence' : '--reboot'} '${target.name}'`;
  // A request shares the result of a pending one, which may have tried the device before it was repaired.
  const merges = isPending(peer.machine, target);
  const reboot = on(peer.machine, merges ? `${request} || ${request}` : request);
  const start = devices ? withOnlyLevel(world, target.name, devices) : world;
  const result = await experiment({ ...start, discardsLogs: true }, reboot, { onLeave: watch, pause });
  if (!result) return { is: 'failed' };
  watch(result.world);
  if (seen.bystander) return { is: 'wrong-machine', machine: seen.bystander.name };
  if (result.status === TIMED_OUT && isPending(result.world.machines[peer.machine.name], target))
    return { is: 'failed', isLate: true };
  if (result.status !== 0) return { is: 'failed' };

  const wasHit = seen.hitAt !== undefined;
  if (devices && !wasHit && target.machine.power === 'running') {
    const victim = bystanders.find((machine) => keyedDisks(machine, result.world) < keyedDisks(machine, world));
    if (victim) return { is: 'wrong-machine', machine: victim.name };
    if (!isCutOff(world, result.world, peer, target, devices)) return { is: 'failed', isFalseSuccess: true };
  } else if (!isGenuine(result.world, peer, target, wasHit)) return { is: 'failed', isFalseSuccess: !wasHit };
  return { is: 'fenced', seconds: ((seen.hitAt ?? result.world.now) - world.now) / 1000 };
}

const isPending = (peer: Machine | undefined, target: ClusterNode) =>
  peer?.pacemaker?.fencing.some((each) => each.target === target.name && each.state === 'pending');

function isHit({ name, boot, power }: Machine, moment: World): boolean {
  const now = entryOf(moment.machines, name);
  return now?.boot !== boot || (now.power === 'off' && power !== 'off');
}

/** A success counts only if it would also have stopped a node that no longer cooperates. */
function isGenuine(after: World, peer: ClusterNode, target: ClusterNode, wasHit: boolean): boolean {
  const { fencing = [], fencer } = after.machines[peer.machine.name]?.pacemaker ?? {};
  const bySelf = fencing.findLast((record) => record.target === target.name)?.delegate === target.name;
  if (bySelf && !target.machine.sbd) return false;
  const cutsStorage = Object.values(fencer?.devices ?? {}).some(({ unfencing }) => unfencing);
  return wasHit || cutsStorage || target.machine.power !== 'running';
}

/** Whether a node that still runs has lost its disks. Where no keys show that, a device that unfences is believed. */
function isCutOff(before: World, after: World, peer: ClusterNode, target: ClusterNode, devices: readonly string[]) {
  const registered = after.machines[peer.machine.name]?.pacemaker?.fencer?.devices ?? {};
  const unfencing = Object.keys(registered).filter((id) => entryOf(registered, id)?.unfencing);
  const keys = keyedDisks(target.machine, before);
  if (keys === 0) return devices.some((id) => unfencing.includes(id));

  const keysLeft = keyedDisks(target.machine, after);
  if (keysLeft === 0) return true;

  // A device that was deleted or corrected leaves its keys behind. On a disk that nothing uses they do no harm.
  const isOnlyMethod = unfencing.every((id) => devices.includes(id));
  return keysLeft < keys && isOnlyMethod && !hasKeyToUsedDisk(target.machine, after);
}
