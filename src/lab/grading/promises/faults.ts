/** The faults of one kind that a student's cluster can meet. */

import { serversIn } from '../../../analysis/judge/clusters';
import { socketsOf } from '../../../analysis/judge/listeners';
import { addressesOf, type Service } from '../../../analysis/judge/services';
import { type Baseline, forkOf } from '../../../analysis/stress/baseline';
import { type ClusterFault, cablesOf, type FaultOf, faultsIn } from '../../../analysis/stress/faults';
import { injectionsOf, STANDBY } from '../../../analysis/stress/injections';
import { faultTitle } from '../../../analysis/stress/messages';
import { storageServers } from '../../../analysis/stress/topology';
import type { Fault } from '../../../faults/fault';
import { injectFault } from '../../../faults/inject';
import { entryOf } from '../../../kernel/records';
import { clientFor } from '../../../network/clients';
import { actionTitle } from '../../../search/messages';
import type { Translated } from '../../../text/translated';
import type { LabPromise } from '../../format/model';
import type { PromisedFault } from '../../format/promise-schema';
import { stateOf } from '../state';
import { MESSAGES } from './messages';
import { holdersOf, isVirtualRouter, servicesOf } from './services';

/** A restart of all machines is a situation, in which the other kinds are tried again. */
export type SingleKind = Exclude<PromisedFault, 'restart'>;

export interface DerivedFault {
  readonly title: Translated;
  /** The machines that it hits. Commands are typed on the first. */
  readonly machines: readonly string[];
  readonly injections: readonly Fault[];
  readonly command?: string;
  /** The command that ends it. */
  readonly undo?: string;
  /** The resource that `command` stops behind the cluster's back. */
  readonly stops?: string;
}

/** Identifies a fault across the states of a cluster. */
export const faultKey = ({ machines, injections, command }: DerivedFault): string =>
  JSON.stringify([machines, injections, command]);

/** pcsd answers HTTP too, and a server that an agent has started belongs to Pacemaker's unit. */
const CLUSTER_UNITS = ['pcsd.service', 'pacemaker.service'];

/** No setting makes up for a node that also serves the shared disks, so it is hit only if the lab names it. */
function targetsOf({ on, lab }: LabPromise, { world, topology }: Baseline): readonly string[] {
  const servers = serversIn(world).map(({ name }) => name);
  const guests = lab().machines.filter((name) => entryOf(world.machines, name)?.kind !== 'hypervisor');
  const targets =
    on ?? (servers.length > 0 ? servers.filter((name) => !storageServers(topology).includes(name)) : guests);
  return targets.filter((name) => entryOf(world.machines, name)?.power === 'running');
}

export function machinesHitBy(fault: ClusterFault): readonly string[] {
  if (fault.kind === 'kill') return [];
  if (fault.kind === 'link' && fault.peers.length === 1) return [fault.machine, ...fault.peers];
  if (fault.kind !== 'split') return [fault.machine];
  const [smaller, larger] = fault.sides;
  return smaller.length === larger.length ? [...smaller, ...larger] : smaller;
}

const derived = (fault: FaultOf<Exclude<SingleKind, 'kill'>>): DerivedFault => ({
  // The stress test's own titles of these two say more than a promise tries, or begin a sentence.
  title: fault.kind === 'reboot' || fault.kind === 'split' ? actionTitle(fault) : faultTitle(fault),
  machines: machinesHitBy(fault),
  injections: injectionsOf(fault),
  ...(fault.kind === 'standby' && STANDBY),
});

const isPossible = (fault: Fault, { world }: Baseline): boolean =>
  forkOf(world).runtime.transact((draft) => injectFault(draft, fault)) === null;

/** Each server dies that runs beside a virtual IP as a plain unit, since clients may use it although no resource watches it. */
function unmanagedKills(baseline: Baseline, services: readonly Service[], machine: string): DerivedFault[] {
  const node = entryOf(baseline.world.machines, machine);
  const hasAddress = (service: Service) =>
    addressesOf(service).length > 0 && holdersOf(baseline, service).includes(machine);
  if (!node || !services.some(hasAddress)) return [];

  const managed = baseline.topology.services.flatMap((service) => socketsOf(node, service));
  const sockets = node.network.sockets.filter((socket) => clientFor(socket) && !managed.includes(socket));
  return [...new Map(sockets.map(({ process, unit }) => [process, unit]))].flatMap(([name, unit]): DerivedFault[] => {
    const fault: Fault = { kind: 'process', machine, action: 'kill', name };
    if (!unit || CLUSTER_UNITS.includes(unit) || !isPossible(fault, baseline)) return [];
    const title = MESSAGES.killed(name, machine);
    return [{ title, machines: [machine], injections: [fault], undo: `systemctl restart ${unit}` }];
  });
}

/** Each server of the services dies. If they have no process at all, their last resources are removed instead. */
function kills(baseline: Baseline, services: readonly Service[], machine: string): DerivedFault[] {
  const held = services.filter((service) => holdersOf(baseline, service).includes(machine));
  const about = (id: string) => ({ title: MESSAGES.killed(id, machine), machines: [machine] });
  const servers = held.flatMap((service) =>
    service.primitives.flatMap(({ id, address }): DerivedFault[] => {
      const isUnit = isVirtualRouter(service);
      const fault: Fault = { kind: 'process', machine, action: 'kill', ...(isUnit ? { name: id } : { resource: id }) };
      if (address || !isPossible(fault, baseline)) return [];
      return [{ ...about(id), injections: [fault], undo: isUnit ? `systemctl restart ${id}` : undefined }];
    }),
  );
  if (servers.length > 0) return servers;

  // Storage can't be removed from under its users, whether a group or constraints put them on top of it.
  const isInUse = (id: string) =>
    held.some(({ primitives }) =>
      primitives.some((user) => stateOf(baseline.world, `resource ${user.id}`).has(`after ${id}`)),
    );
  return held
    .flatMap((service) => (isVirtualRouter(service) ? [] : service.primitives.slice(-1)))
    .filter(({ id, type }) => !(/^(Filesystem|LVM-activate|nfsserver)$/.test(type) && isInUse(id)))
    .map(({ id }) => ({
      ...about(id),
      injections: [],
      command: `crm_resource -r ${id} --force-stop --force`,
      stops: id,
    }));
}

export function faultsOfKind(kind: SingleKind, promise: LabPromise, baseline: Baseline): DerivedFault[] {
  const targets = targetsOf(promise, baseline);
  switch (kind) {
    case 'power-off':
    case 'freeze':
    case 'isolate':
    case 'reboot':
    case 'corosync':
    case 'panic':
    case 'standby':
      return targets.map((machine) => derived({ kind, machine }));
    case 'kill': {
      const services = servicesOf(promise, baseline);
      return targets.flatMap((machine) => [
        ...kills(baseline, services, machine),
        ...unmanagedKills(baseline, services, machine),
      ]);
    }
    case 'uplink':
      return targets.flatMap((machine) => cablesOf(baseline, machine)).map(derived);
    default:
      return faultsIn(baseline, [kind])
        .map(derived)
        .filter(({ machines }) => kind === 'quorum-device' || machines.some((name) => targets.includes(name)));
  }
}
