import type { PlacementPart } from '../../course/placement-parts';
import { entryOf } from '../../kernel/records';
import { enablementOf } from '../../machine/enablement';
import { ping } from '../../network/reach';
import { lookup } from '../../network/resolve';
import { nodeScores } from '../../pacemaker/explain/scores';
import type { SchedulerResult } from '../../pacemaker/scheduler/index';
import type { Cluster } from '../../pacemaker/scheduler/model/cluster';
import type { Node, Resource } from '../../pacemaker/scheduler/model/resource';
import { INFINITY } from '../../pacemaker/scheduler/model/score';
import { primitivesOf } from '../../pacemaker/scheduler/model/tree';
import { priorityOf } from '../../pacemaker/scheduler/plan/fencing';
import { suspension } from '../../storage/drbd/states';
import type { World } from '../../world/world';
import { machineNamed } from '../fence-view';
import { bansOn } from './bans';
import type { CapacityView, NodeView } from './placement-view';

export const isPing = (resource: Resource): boolean => primitivesOf(resource)[0]?.agent.type === 'ping';

function holdOf({ online, maintenance, standby }: Node): NodeView['hold'] {
  if (!online) return undefined;
  if (maintenance) return 'maintenance';

  return standby === 'requested' || standby === 'on-fail' ? 'standby' : undefined;
}

function failuresOn(cluster: Cluster, service: Resource, node: Node): NodeView['failures'] {
  const primitive = primitivesOf(service)[0];
  if (!primitive) return undefined;

  const threshold = primitive.migrationThreshold;
  return {
    count: cluster.failCount(primitive, node).count,
    threshold: threshold > 0 && threshold < INFINITY ? threshold : null,
  };
}

function capacityOf(result: SchedulerResult, service: Resource, node: Node): CapacityView | undefined {
  const [demand] = service.utilization;
  if (!demand) return undefined;

  const [name, needed] = demand;
  const terms = nodeScores(result, service).find((each) => each.node === node.name)?.terms ?? [];
  return {
    name,
    size: node.capacity.get(name) ?? 0,
    used: node.active.reduce((total, { utilization }) => total + (utilization.get(name) ?? 0), 0),
    refused: terms.some(({ kind }) => kind === 'utilization') ? needed : 0,
  };
}

function hasUplink(world: World, cluster: Cluster, node: Node, machine: string): boolean | undefined {
  const [pinger] = cluster.resources.filter(isPing).flatMap(primitivesOf);
  if (!pinger) return undefined;

  const hosts = cluster.parameters(pinger, node).get('host_list')?.match(/\S+/g) ?? [];
  return hosts.some((host) => {
    const found = lookup(world, machine, host);
    const [address] = found.kind === 'found' ? found.addresses : [];
    return address !== undefined && ping(world, machine, address).kind === 'connected';
  });
}

function startsAtBoot(world: World, name: string): boolean | undefined {
  const machine = entryOf(world.machines, name);

  return machine && enablementOf(machine, 'pacemaker.service') === 'enabled';
}

function heldWritesOn(world: World, name: string): NodeView['heldWrites'] {
  const volumes = Object.values(entryOf(world.machines, name)?.drbd ?? {});

  return volumes.some((volume) => suspension(volume) === 'fencing') ? 'now' : undefined;
}

/** What counts for or against each node, as far as `parts` ask for it. */
export function nodesOf(
  world: World,
  result: SchedulerResult,
  services: readonly Resource[],
  parts: readonly PlacementPart[],
): NodeView[] {
  const { cluster } = result;
  const [first] = services;

  return cluster.nodes.map((node) => {
    const machine = machineNamed(world, node.name);
    return {
      machine,
      ...(parts.includes('bans') && { hold: holdOf(node), bans: node.online ? bansOn(result, services, node) : [] }),
      ...(parts.includes('priority') && { priority: priorityOf(node) }),
      ...(parts.includes('failures') && first && { failures: failuresOn(cluster, first, node) }),
      ...(parts.includes('capacity') && first && { capacity: capacityOf(result, first, node) }),
      ...(parts.includes('uplink') && { hasUplink: hasUplink(world, cluster, node, machine) }),
      ...(parts.includes('boot') && { startsAtBoot: startsAtBoot(world, machine) }),
      ...(parts.includes('held-writes') && { heldWrites: heldWritesOn(world, machine) }),
    };
  });
}
