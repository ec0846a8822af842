import { peek, plain } from '../kernel/plain';
import { entryOf } from '../kernel/records';
import type { CorosyncState } from '../world/corosync';
import type { Machine } from '../world/machine';
import type { ControllerStateName, PacemakerState } from '../world/pacemaker';
import type { World } from '../world/world';

/** A machine on which pacemaker runs. */
export type PacemakerMachine = Machine & { pacemaker: PacemakerState };

export function hasPacemaker(machine: Machine | undefined): machine is PacemakerMachine {
  return machine !== undefined && machine.pacemaker !== null;
}

/** The machine whose cluster daemons serve this one: itself, or the host of a remote node's working connection. */
export function hostOf<M extends Machine | undefined>(world: World, machine: M): M | PacemakerMachine {
  const state = machine && peek(machine as Machine, 'pacemaker');
  const remote = state && peek(state, 'remote');
  const host = remote?.host && !remote.cutOff ? entryOf(world.machines, remote.host) : undefined;
  return hasPacemaker(host) ? host : machine;
}

/** The controller states in which a node is the DC. */
const DC_STATES: readonly ControllerStateName[] = [
  'S_INTEGRATION',
  'S_FINALIZE_JOIN',
  'S_POLICY_ENGINE',
  'S_TRANSITION_ENGINE',
  'S_IDLE',
];

export function isDc(machine: PacemakerMachine): boolean {
  return DC_STATES.includes(machine.pacemaker.controller.state);
}

/** The machine that a corosync daemon associates with a node id. */
function machineOf(corosync: CorosyncState, own: string, nodeId: number): string | undefined {
  return nodeId === corosync.nodeId ? own : corosync.known[nodeId]?.machine;
}

/** Whether a machine's corosync membership includes the other machine. */
function knows(machine: Machine, other: string, nodeId: number): boolean {
  const corosync = peek(machine, 'corosync');
  return corosync?.quorum.members.includes(nodeId) === true && machineOf(corosync, machine.name, nodeId) === other;
}

/**
 * The machines that share a mutual corosync membership with this one and run a CIB manager, including itself, sorted by
 * node id. Ring ids are not compared, because nodes install a new ring a few ms apart. For a remote node, returns the
 * partition of its connection's host.
 */
export function partition(world: World, machineName: string): PacemakerMachine[] {
  const self = world.machines[machineName];
  const host = hostOf(world, self);
  if (host && host !== self) return partition(world, host.name);
  const own = plain(self?.corosync ?? null);
  if (!own || own.quorum.members.length === 0) return hasPacemaker(self) && self.pacemaker.cib ? [self] : [];
  const found: PacemakerMachine[] = [];
  for (const nodeId of own.quorum.members) {
    const machine = entryOf(world.machines, machineOf(own, machineName, nodeId) ?? '');
    if (!hasPacemaker(machine) || peek(machine.pacemaker, 'cib') === null) continue;
    if (machine.name !== machineName && !knows(machine, machineName, own.nodeId)) continue;
    found.push(machine);
  }
  return found;
}

/** The peers of a partition whose controllers take part in elections and joins. */
export function controllers(world: World, machineName: string): PacemakerMachine[] {
  return partition(world, machineName).filter((machine) => {
    const { controller } = machine.pacemaker;
    return controller.state !== 'S_STARTING' && controller.state !== 'S_STOPPING' && controller.state !== 'S_TERMINATE';
  });
}

/** The designated controller of a machine's partition, if it has one. */
export function partitionDc(world: World, machineName: string): PacemakerMachine | undefined {
  return controllers(world, machineName).find(isDc);
}

/** The machine on which the node of that name runs, within a machine's partition. */
export function peerNamed(world: World, machineName: string, nodeName: string): PacemakerMachine | undefined {
  return partition(world, machineName).find((machine) => machine.pacemaker.nodeName === nodeName);
}

/** The partition member that hosts a remote node's connection, unless the connection is known to be lost. */
export function holderOf(world: World, machineName: string, nodeName: string): PacemakerMachine | undefined {
  return partition(world, machineName).find(
    ({ pacemaker }) => (entryOf(peek(pacemaker, 'connections'), nodeName)?.state ?? 'lost') !== 'lost',
  );
}

/** The machines on which a partition runs resources: its members, and the remote nodes that they are connected to. */
export function executors(world: World, machineName: string): PacemakerMachine[] {
  const members = partition(world, machineName);
  const remotes = members.flatMap(({ name, pacemaker }) =>
    Object.values(peek(pacemaker, 'connections') ?? {})
      .map(({ machine }) => entryOf(world.machines, machine))
      .filter(hasPacemaker)
      .filter((server) => server.pacemaker.remote?.host === name),
  );
  return [...members, ...remotes];
}

/** Finds a node's machine by node name, like `peerNamed`, but includes remote nodes. */
export function executorNamed(world: World, machineName: string, nodeName: string): PacemakerMachine | undefined {
  return executors(world, machineName).find((machine) => machine.pacemaker.nodeName === nodeName);
}

/**
 * Whether the fencer is still starting. It accepts clients together with the controller, a second after the CIB
 * manager.
 */
export function isFencerStarting({ pacemaker: { controller } }: PacemakerMachine): boolean {
  return controller.state === 'S_STARTING' && !controller.respawned;
}
