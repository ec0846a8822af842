/** Losses that no setting of the cluster could have made up for. */

import { entryOf } from '../../kernel/records';
import type { World } from '../../world/world';
import type { Service } from '../judge/services';
import { type FaultOf, faultsIn } from './faults';
import { quorateNodes, unfencedMachines } from './fencing';
import type { SinglePoint, StressSymptom } from './finding';
import { Fork } from './fork';
import type { StressFault } from './scenarios';
import { type StoragePath, storageServers } from './topology';

/** Takes the symptoms that the loss of a single point of failure explains out of the others. */
export async function excuse(symptoms: readonly StressSymptom[], fork: Fork, faults: readonly StressFault[]) {
  const storage = symptoms.length > 0 ? lostStorage(fork, faults) : [];
  const spared = await independentOf(storage, fork);
  const byStorage = storage.length > 0 ? symptoms.filter((symptom) => needsStorage(symptom, fork, spared)) : [];
  const outages = symptoms.filter((symptom) => isOutage(symptom) && !byStorage.includes(symptom));
  const uplinks = outages.length > 0 ? await lostUplinks(fork, faults) : [];
  // A node that survives without its link has fenced its peer.
  const isRace = uplinks.some((point) => point.kind === 'uplink' && point.isShared);
  const byUplink =
    uplinks.length > 0 ? [...outages, ...symptoms.filter(({ kind }) => isRace && kind === 'healthy-node-fenced')] : [];
  return {
    symptoms: symptoms.filter((symptom) => !byStorage.includes(symptom) && !byUplink.includes(symptom)),
    singlePoints: byStorage.length > 0 ? storage : uplinks,
  };
}

const isOutage = ({ kind }: StressSymptom) => kind === 'not-recovered' || kind === 'unreachable';
const hasAgent = (types: string[]) => (service: Service) => service.primitives.some(({ type }) => types.includes(type));
const watchesUplink = hasAgent(['ping', 'pingd', 'ethmonitor']);
const isOnDisks = hasAgent(['Filesystem', 'LVM-activate', 'LVM', 'iscsi', 'VirtualDomain']);

/** The link to the clients on which an outage depends. A cluster that watches the link is meant to survive its loss. */
async function lostUplinks(fork: Fork, faults: readonly StressFault[]): Promise<SinglePoint[]> {
  const { world, baseline, observer } = fork;
  // keepalived watches its own interface.
  if (baseline.topology.isVrrp) return [];
  // A cluster that is still reacting may yet move the service.
  if (fork.pending) return [];

  const isShared = observer.entries.some(({ kind }) => kind === 'token.lost');
  const isUnavoidable = (machine: string) =>
    isShared
      ? entryOf(world.machines, machine)?.corosync?.quorum.quorate
      : !baseline.observation.services.some(({ service }) => watchesUplink(service));
  const pulled = faults.find((fault) => fault.kind === 'uplink');
  if (pulled && hasSparePort(baseline.world, pulled)) return [];
  const network = (pulled ?? faultsIn(baseline, ['uplink'])[0])?.network;
  const machine = (pulled ? [pulled.machine] : [...observer.isolated]).find(isUnavoidable);
  if (!machine || !network) return [];
  // If only the link was taken away, the scenario was the trial.
  return pulled || (await recoversWithLink(fork, machine)) ? [{ kind: 'uplink', machine, network, isShared }] : [];
}

/** A bond with two ports is meant to survive the loss of one. */
function hasSparePort(world: World, { machine, nic }: FaultOf<'uplink'>): boolean {
  const nics = entryOf(world.machines, machine)?.network.nics ?? [];
  const master = nics.find(({ name }) => name === nic)?.port?.master;
  const isBond = nics.some(({ name, bond }) => name === master && bond);
  return isBond && nics.some(({ name, port }) => name !== nic && port?.master === master);
}

/** Gives a node its clients back in a copy, but not its peers. */
async function recoversWithLink(fork: Fork, from: string): Promise<boolean> {
  if (unfencedMachines(fork.world, fork.observer).length > 0) return false;
  const trial = new Fork(fork.asBaseline());
  trial.inject({ kind: 'link', from, cut: false });
  for (const { machine: to } of fork.baseline.topology.nodes)
    if (to !== from) trial.inject({ kind: 'link', from, to, cut: true });
  return trial.until(() => fork.expected.every((service) => trial.observer.isWell(service)));
}

/** A node takes more with it than the disks that it serves. Which services could have gone on is tried in a copy. */
async function independentOf(lost: readonly SinglePoint[], { baseline, observer, expected }: Fork): Promise<string[]> {
  const isLost = (name: string) => lost.some(({ kind, machine }) => kind === 'storage-server' && machine === name);
  const node = baseline.topology.nodes.find(({ machine }) => isLost(machine));
  const down = expected.filter((service) => !isOnDisks(service) && !observer.isWell(service));
  if (!node || down.length === 0) return [];
  const trial = new Fork(baseline);
  for (const { id } of expected.filter(isOnDisks))
    await trial.sandbox.type({ ...node, command: `crm_resource -r ${id} --meta -p target-role -v Stopped` });
  await trial.settle(() => true);
  return down.filter((service) => trial.observer.isWell(service)).map(({ id }) => id);
}

const TAKE_MACHINE = ['power-off', 'freeze', 'isolate', 'storage-server', 'reboot', 'uplink'];

/** The storage that the scenario has taken away and for which there is no spare. */
function lostStorage({ world, observer }: Fork, faults: readonly StressFault[]): SinglePoint[] {
  const { topology } = observer.baseline;
  const survivors = quorateNodes(world, observer).map(({ name }) => name);
  const servers = storageServers(topology).filter((server) =>
    faults.some((fault) => {
      if (fault.kind === 'split') {
        const beyond = fault.sides.find((side) => !side.includes(server));
        return fault.sides.flat().includes(server) && beyond?.some((name) => survivors.includes(name));
      }
      if (fault.kind === 'second-fault')
        return observer.entries.some(({ id, machine }) => observer.resets.has(id) && machine === server);
      return TAKE_MACHINE.includes(fault.kind) && 'machine' in fault && fault.machine === server;
    }),
  );
  const isOnly = ({ machine, server }: StoragePath) =>
    topology.paths.filter((path) => path.machine === machine && path.server === server).length === 1;
  const paths = faults.filter((fault) => fault.kind === 'storage-path').filter(isOnly);
  return [
    ...servers.map((machine) => ({ kind: 'storage-server' as const, machine })),
    ...paths.map(({ machine, server }) => ({ kind: 'storage-path' as const, machine, server })),
  ];
}

/** What a node may suffer when its disks go away for a while. */
const AFTEREFFECTS = [
  'disturbed',
  'healthy-node-fenced',
  'cannot-start',
  'cannot-stop',
  'cannot-migrate',
  'not-taken-over',
];

/** Whether the loss of the shared disks is enough to explain a symptom. */
function needsStorage(symptom: StressSymptom, { observer }: Fork, spared: readonly string[]): boolean {
  const { services, fencesByDisk } = observer.baseline.topology;
  if (symptom.kind === 'not-fenced') return fencesByDisk;
  if (!isOutage(symptom) && ![...AFTEREFFECTS, 'wrong-answer', 'session-broken'].includes(symptom.kind)) return false;
  if (fencesByDisk || ('service' in symptom && spared.includes(symptom.service))) return fencesByDisk;
  // Constraints can tie any service to one with disks, so it is excused if that one was out as well.
  return services
    .filter(isOnDisks)
    .some((each) => observer.outageMs(each) > 0 || symptom.kind === 'healthy-node-fenced');
}
