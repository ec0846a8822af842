import { clustersOf, machineOfNode } from '../analysis/facts/clusters';
import { type ResourceFacts, resourceFacts } from '../analysis/facts/resources';
import { mapValues } from '../kernel/records';
import { liveCib } from '../pacemaker/cib/live';
import type { Node } from '../pacemaker/scheduler/model/resource';
import { readStatus } from '../pacemaker/scheduler/state';
import type { Machine } from '../world/machine';
import type { World } from '../world/world';
import type { NodeStatus, ResourceStatus, Status, StatusOptions } from './api';
import { machineNamed } from './machines';

/** The result shares nothing with the world, so a caller may change it. Throws ClusterError. */
export function statusOf(world: World, options: StatusOptions): Status {
  const actual = {
    seconds: world.now / 1000,
    machines: mapValues(world.machines, ({ power }) => ({ power })),
    dangers: (world.watch?.standing ?? []).map(({ kind, what, machines }) => ({ kind, what, machines: [...machines] })),
  };

  const machine = options.machine === undefined ? bestInformed(world) : machineNamed(world, options.machine);
  const cib = machine && isResponsive(machine) && liveCib(machine);
  if (!cib) return { ...actual, reportedBy: null, quorate: false, dc: null, nodes: {}, resources: {} };

  const now = world.epoch + world.now;
  return {
    ...actual,
    reportedBy: machine.name,
    quorate: machine.corosync?.quorum.quorate ?? cib.attributes['have-quorum'] === '1',
    dc: machine.pacemaker?.controller.dc ?? null,
    nodes: Object.fromEntries(readStatus(cib, now).nodes.map((node) => [node.name, nodeStatus(node, world)])),
    resources: mapValues(resourceFacts(cib, now), resourceStatus),
  };
}

const isResponsive = ({ power, stalledSince }: Machine) => power === 'running' && stalledSince === undefined;

/** A frozen DC still believes that it has quorum, so it is left out. */
function bestInformed(world: World): Machine | undefined {
  const responsive = Object.entries(world.machines).filter(([, machine]) => isResponsive(machine));
  return clustersOf({ ...world, machines: Object.fromEntries(responsive) })[0]?.machine;
}

function stateOf({ unclean, pending, online }: Node): NodeStatus['state'] {
  if (unclean) return 'unclean';
  if (pending) return 'pending';
  return online ? 'online' : 'offline';
}

const nodeStatus = (node: Node, world: World): NodeStatus => ({
  machine: machineOfNode(world, node.name)?.name ?? null,
  state: stateOf(node),
  standby: node.standby === 'requested' || node.standby === 'on-fail',
  maintenance: node.maintenance,
});

const resourceStatus = ({ agent, running, promoted, failed, managed }: ResourceFacts): ResourceStatus => ({
  agent,
  runningOn: [...running],
  promotedOn: [...promoted],
  failed,
  managed,
});
