/** What a machine asks of each of its block devices, followed from the mounts and guests down to the disks. */
import { guestsOn } from '../../agents/facts/virtual-domain';
import { entryOf } from '../../kernel/records';
import { isReadOnly } from '../../programs/storage/filesystems/device';
import { deviceNamed, findDevice } from '../../storage/devices';
import { ioFailure, placeOf } from '../../storage/io';
import { mountsOf } from '../../storage/mounts';
import { activePath } from '../../storage/multipath';
import type { Machine } from '../../world/machine';
import type { BlockDevice } from '../../world/storage';
import type { World } from '../../world/world';
import { lacksLocks } from './locks';

/** The later ones prevail. `shut-down`: its file system has given up after an error. */
const DEMANDS = ['shut-down', 'reads', 'locked', 'writes'] as const;

export type Demand = (typeof DEMANDS)[number];

export const guestsUsing = (machine: Machine, device: BlockDevice): string[] =>
  guestsOn(machine).flatMap(({ name, disks }) =>
    disks.some(({ source }) => findDevice(machine, source ?? '')?.name === device.name) ? name : [],
  );

/** Nothing on a frozen machine writes. */
export const writerDemand = ({ power }: Machine): 'reads' | 'writes' => (power === 'paused' ? 'reads' : 'writes');

export function mountDemand(world: World, machine: Machine, device: BlockDevice): Demand | undefined {
  const volume = entryOf(machine.volumes, device.name);
  if (!volume) return undefined;
  if (volume.failure && volume.failure !== 'EROFS') return 'shut-down';
  if (lacksLocks(world, machine, device.name)) return 'locked';

  return mountsOf(machine, device).every(isReadOnly) || volume.failure ? 'reads' : writerDemand(machine);
}

/** A multipath device uses its active path, or every working one if they form one group. */
function carriersOf(world: World, machine: Machine, device: BlockDevice): readonly string[] {
  const { backing, below } = device;
  if (backing.driver !== 'multipath') return below;

  const active = activePath({ world, machine, device });
  if (!active) return below;
  if (!backing.grouped || ioFailure(active, 'read')) return [active.device.name];

  return below.filter(
    (name) => !backing.suspended?.includes(name) && !ioFailure(placeOf(world, machine, name), 'read'),
  );
}

/** By kernel name. A device that nothing uses has no entry. */
export function demandsOn(world: World, machine: Machine): Map<string, Demand> {
  const demands = new Map<string, Demand>();

  const pass = (device: BlockDevice | undefined, demand: Demand) => {
    const known = device && demands.get(device.name);
    if (!device || (known && DEMANDS.indexOf(known) >= DEMANDS.indexOf(demand))) return;

    demands.set(device.name, demand);
    for (const name of carriersOf(world, machine, device)) pass(deviceNamed(machine, name), demand);
  };

  for (const device of Object.values(machine.devices ?? {})) {
    const isWritten = device.holder === 'target' || guestsUsing(machine, device).length > 0;
    const demand = isWritten ? writerDemand(machine) : mountDemand(world, machine, device);
    if (demand) pass(device, demand);
  }
  return demands;
}
