import { mountWatcher } from '../../../faults/watchers/mounts';
import type { ServiceBehaviour } from '../../../machine/service';
import type { Subsystem } from '../../../machine/subsystem';
import { handlers as cacheHandlers, flusher, syncAll } from '../../../storage/cache';
import { detectDisks } from '../../../storage/disks';
import { noteClusterChanges } from '../../../storage/glocks';
import { unmountTree } from '../../../storage/mount';
import { generateUnits, handlers as unitHandlers, unitTypes } from '../../../storage/mount-units';
import { loseUnsynced } from '../../../storage/unsynced';
import type { Services } from '../../kit/family';

const subsystem: Subsystem = {
  boot(world, machine) {
    detectDisks(world, machine);
    generateUnits(world, machine);
  },
  reload: generateUnits,
  shutdown(world, machine) {
    // The network's disks go before the last unmounting: what stopping services still write mustn't wait for it.
    syncAll(world, machine);
    for (const volume of Object.values(machine.volumes ?? {})) volume.synchronous = true;
  },
  halt(world, machine) {
    const targets = (machine.mounts ?? []).map(({ target }) => target);
    for (const target of targets.reverse()) unmountTree(world, machine, target, { lazy: true });
  },
  powerCut: loseUnsynced,
  clusterChange: (world, machine, device, paths) => noteClusterChanges({ world, machine, device }, paths),
  unitTypes,
};

/** Holds the machine in emergency mode. Its prompt is what a terminal gets meanwhile instead of a login (sulogin.ts). */
const emergency: ServiceBehaviour = { start: () => ({ kind: 'starting', readyAfter: 0 }), stop: () => 0, ended() {} };

export const services: Services = {
  subsystem,
  units: { 'emergency.service': emergency },
  handlers: { ...cacheHandlers, ...unitHandlers },
  reactions: [mountWatcher, flusher],
};
