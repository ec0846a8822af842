/**
 * Tries each way in which a node may be fenced, one at a time. The fencer stops at the first that succeeds, so a wrong device
 * behind a right one shows only on the day that the right one fails. A method that merely fails is no flaw: the fencer goes on.
 *
 * The cluster's own fencer does the work, because host lists, maps, plugs and agents together decide what a device switches.
 */
import { weakMemoizeBy } from '../../kernel/memoize';
import type { Pause } from '../../kernel/runtime';
import { configuredDevices, WATCHDOG_AGENT } from '../../pacemaker/fencer/registry';
import { levelsFor } from '../../pacemaker/fencer/topology';
import { hasPacemaker } from '../../pacemaker/peers';
import type { Translated } from '../../text/translated';
import type { World } from '../../world/world';
import { type Cluster, type ClusterNode, clustersOf } from '../facts/clusters';
import { modelOf } from '../facts/model';
import { keyedDisks } from '../facts/san';
import { mayCover } from '../review/cib/fence-coverage';
import { type FenceOutcome, isFencingEnabled, peersOf, tryFencing, tryFencingThrough } from './fence-trial';

/** A device, or the devices of one level, that hit another machine or only claim to have fenced the node. */
export interface FenceFlaw {
  /** The machine that was to be fenced. */
  readonly target: string;
  readonly devices: readonly string[];
  /** The other machine that was hit. */
  readonly victim?: string;
  readonly text: Translated;
}

/** These act on nothing: one waits for a crashed node's message, and the other lists the nodes that have a watchdog. */
const PASSIVE_AGENTS = ['fence_kdump', WATCHDOG_AGENT];

/** The enabled devices of the CIB, and those that were registered with stonith_admin. */
function devicesOf(world: World, { cib, machine, nodes }: Cluster) {
  const byHand = nodes
    .flatMap((node) => Object.entries(node.machine.pacemaker?.fencer?.devices ?? {}))
    .flatMap(([id, device]) => (device.byHand ? { id, ...device } : []));

  return [...configuredDevices(world, cib, machine), ...byHand];
}

/** The devices of each level or, for a node without levels, each device that may claim it. */
function methodsOf(world: World, cluster: Cluster, target: ClusterNode): string[][] {
  const [peer] = peersOf(cluster, target);
  if (!peer || !hasPacemaker(peer.machine)) return [];

  const active = devicesOf(world, cluster).filter(({ agent }) => !PASSIVE_AGENTS.includes(agent));
  const levels = levelsFor(peer.machine, target.name);
  if (levels) return levels.filter((level) => active.some(({ id }) => level.includes(id)));

  const claiming = active.filter(({ parameters }) => mayCover(parameters, target));
  return [...new Set(claiming.map(({ id }) => id))].map((id) => [id]);
}

function flawOf(node: ClusterNode, devices: readonly string[], outcome: FenceOutcome): FenceFlaw | undefined {
  const target = node.machine.name;
  const ids = devices.join(', ');

  if (outcome.is === 'wrong-machine') {
    const victim = outcome.machine;
    const text = {
      ko: `클러스터는 ${target} 노드의 펜싱에 ${ids} 장치를 쓸 수 있는데, 그러면 ${victim} 머신이 차단됩니다.`,
      en: `The cluster may use ${ids} to fence ${target}, and that hits ${victim}.`,
    };
    return { target, devices, victim, text };
  }

  // A node that has left the cluster has stopped its sbd too, so a sound device leaves it running.
  if (outcome.is !== 'failed' || !outcome.isFalseSuccess || !node.online) return undefined;

  const text = {
    ko: `클러스터는 ${target} 노드의 펜싱에 ${ids} 장치를 쓸 수 있는데, 그러면 노드가 차단되지 않았는데도 성공으로 보고됩니다.`,
    en: `The cluster may use ${ids} to fence ${target}, and that reports success without cutting the node off.`,
  };
  return { target, devices, text };
}

async function findFlaws(world: World, cluster: Cluster, target: ClusterNode, pause?: Pause): Promise<FenceFlaw[]> {
  const methods = isFencingEnabled(cluster) ? methodsOf(world, cluster, target) : [];

  // The usual trial, which is often cached, has then tried all there is.
  const isPlainReboot = modelOf(cluster.cib).options.stonithAction === 'reboot' && !keyedDisks(target.machine, world);
  if (methods.length === 1 && isPlainReboot && !flawOf(target, [], await tryFencing(world, cluster, target, pause)))
    return [];

  const flaws: FenceFlaw[] = [];
  for (const devices of methods) {
    const flaw = flawOf(target, devices, await tryFencingThrough(world, cluster, target, devices, pause));
    if (flaw) flaws.push(flaw);
  }
  return flaws;
}

export const fenceFlawsOf = weakMemoizeBy(findFlaws, (_cluster, target, _pause?) => target.name);

/** Those of every node of every cluster. */
export async function fenceFlawsIn(world: World): Promise<FenceFlaw[]> {
  const flaws: FenceFlaw[] = [];
  for (const cluster of clustersOf(world))
    for (const node of cluster.nodes) flaws.push(...(await fenceFlawsOf(world, cluster, node)));

  // The sides of a split cluster list the same nodes.
  return [...new Set(flaws)];
}

export const FENCE_FLAW_ADVICE = {
  reason: {
    ko: '앞의 장치가 실패하면 Pacemaker는 그 노드를 담당하는 다음 장치나 레벨을 쓰고, 그 장치의 보고를 그대로 믿습니다.',
    en: 'When one device fails, Pacemaker uses the next device or level that claims the node, and believes its report.',
  },
  cure: {
    ko: '그 장치가 실제로 끄는 노드만 담당하도록 고치거나 장치를 삭제합니다. 전원 공급 장치가 여러 개인 노드는 모든 콘센트를 한 레벨에 넣습니다.',
    en: 'Correct the device so that it claims only the nodes that it switches, or delete it. If a node has several power supplies, put all their outlets in one level.',
  },
};
