/** Losses that no setting of the cluster could have made up for. */

import { entryOf } from '../../kernel/records';
import { quorateNodes } from './fencing';
import type { SinglePoint, StressSymptom } from './finding';
import type { Run } from './symptoms';
import { storageServers } from './topology';

/** Takes the symptoms that the loss of a single point of failure explains out of the others. */
export function excuse(
  symptoms: readonly StressSymptom[],
  run: Run,
): { symptoms: StressSymptom[]; singlePoints: SinglePoint[] } {
  const storage = lostStorage(run);
  const uplinks = lostUplinks(run);
  const byStorage = storage.length > 0 ? symptoms.filter((symptom) => needsStorage(symptom, run)) : [];
  const byUplink = uplinks.length > 0 ? symptoms.filter(isOutage) : [];
  return {
    symptoms: symptoms.filter((symptom) => !byStorage.includes(symptom) && !byUplink.includes(symptom)),
    singlePoints: byStorage.length > 0 ? storage : byUplink.length > 0 ? uplinks : [],
  };
}

const isOutage = ({ kind }: StressSymptom) => kind === 'not-recovered' || kind === 'unreachable';

const CONNECTIVITY_AGENTS = ['ping', 'pingd', 'ethmonitor'];

/** A cluster that watches its uplink is meant to survive its loss. */
function lostUplinks({ observer, faults }: Run): SinglePoint[] {
  const isWatched = observer.baseline.observation.services.some(({ service }) =>
    service.primitives.some(({ type }) => CONNECTIVITY_AGENTS.includes(type)),
  );
  const isShared = observer.entries.some(({ kind }) => kind === 'token.lost');
  const hasSurvived = (machine: string) =>
    entryOf(observer.latest.world.machines, machine)?.corosync?.quorum.quorate === true;
  return faults.flatMap((fault) =>
    fault.kind === 'uplink' && (isShared ? hasSurvived(fault.machine) : !isWatched)
      ? { kind: 'uplink', machine: fault.machine, network: fault.network, isShared }
      : [],
  );
}

/** The storage that the scenario has taken away and for which there is no spare. */
function lostStorage({ world, observer, faults }: Run): SinglePoint[] {
  const { topology } = observer.baseline;
  const survivors = quorateNodes(world, observer).map(({ name }) => name);
  const servers = storageServers(topology).filter((server) =>
    faults.some((fault) => {
      if (fault.kind === 'split')
        return fault.sides.some(
          (side) =>
            !side.includes(server) &&
            fault.sides.flat().includes(server) &&
            side.some((name) => survivors.includes(name)),
        );
      if (fault.kind === 'second-fault')
        return observer.entries.some(({ id, machine }) => observer.resets.has(id) && machine === server);
      return (
        ['power-off', 'freeze', 'isolate', 'storage-server', 'reboot', 'uplink'].includes(fault.kind) &&
        'machine' in fault &&
        fault.machine === server
      );
    }),
  );
  const cut = faults.filter((fault) => fault.kind === 'storage-path');
  const paths = cut.filter(({ machine, server }) => {
    const between = (path: { machine: string; server: string }) => path.machine === machine && path.server === server;
    return topology.paths.filter(between).length === 1;
  });
  return [
    ...servers.map((machine) => ({ kind: 'storage-server' as const, machine })),
    ...paths.map(({ machine, server }) => ({ kind: 'storage-path' as const, machine, server })),
  ];
}

const STORAGE_AGENTS = ['Filesystem', 'LVM-activate', 'LVM', 'iscsi'];
/** What a node may suffer when its disks go away for a while. */
const AFTEREFFECTS = ['disturbed', 'healthy-node-fenced', 'cannot-start', 'cannot-stop', 'not-taken-over'];

/** Whether the loss of the shared disks is enough to explain a symptom. */
function needsStorage(symptom: StressSymptom, { observer }: Run): boolean {
  const { services, fencesByDisk } = observer.baseline.topology;
  if (symptom.kind === 'not-fenced') return fencesByDisk;
  if (!isOutage(symptom) && symptom.kind !== 'wrong-answer' && !AFTEREFFECTS.includes(symptom.kind)) return false;
  const onDisks = services.filter(({ primitives }) => primitives.some(({ type }) => STORAGE_AGENTS.includes(type)));
  // Constraints can tie any service to one with disks, so it is excused if that one was out as well.
  return (
    fencesByDisk || onDisks.some((service) => observer.outageMs(service) > 0 || symptom.kind === 'healthy-node-fenced')
  );
}
