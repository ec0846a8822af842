/** A machine's stack: its block devices as lsblk lists them, and the mounts and guests on top. */

import { devicePath } from '../../storage/devices';
import { type IoFailure, ioFailure } from '../../storage/io';
import { mountsOf } from '../../storage/mounts';
import type { Machine } from '../../world/machine';
import type { BlockDevice } from '../../world/storage';
import type { World } from '../../world/world';
import type { SharedDisk } from '../disks';
import { areaId } from './contents';
import { type Demand, demandsOn, guestsUsing, mountDemand } from './demand';
import { sessionIdOf } from './sessions';
import type { Flow, LayerKind, StackLayer } from './storage-view';

type Condition = Pick<StackLayer, 'state' | 'obstacle'>;

/** A layer with the device that it is, or that it mounts. */
export interface DeviceLayer {
  readonly layer: StackLayer;
  readonly device: BlockDevice;
}

function kindOf({ type, backing, partition }: BlockDevice): LayerKind {
  if (backing.driver === 'drbd') return 'drbd';
  if (partition) return 'partition';
  if (type === 'lvm') return 'volume';
  return type === 'mpath' ? 'multipath' : 'device';
}

/** The device mapper joins the two names with a hyphen, and doubles the hyphens within them. */
function volumePath(mapping: string): string[] {
  return mapping
    .replaceAll('--', '/')
    .split('-')
    .slice(0, 2)
    .map((name) => name.replaceAll('/', '-'));
}

function namesOf(device: BlockDevice): Pick<StackLayer, 'name' | 'path'> {
  const { type, mapping, name } = device;
  if (type !== 'lvm' || !mapping) return { name: mapping ?? name, path: devicePath(device) };

  const names = volumePath(mapping);
  return { name: names.at(-1) ?? mapping, path: names.join('/') };
}

function conditionOf(failure: IoFailure | undefined, demand: Demand | undefined, isDrbd = false): Condition {
  if (isDrbd && (failure === 'EMEDIUMTYPE' || failure === 'EROFS')) return { state: 'unusable', obstacle: 'secondary' };
  if (failure === 'EIO' || failure === 'EMEDIUMTYPE') return { state: 'unusable', obstacle: 'io-error' };
  if (failure === 'blocked') return { state: demand ? 'waiting' : 'unusable', obstacle: 'blocked' };
  if (failure === 'EBADE') return { state: 'present', obstacle: 'reservation' };
  return { state: demand === 'writes' || demand === 'reads' ? 'used' : 'present' };
}

function mountCondition(failure: IoFailure | undefined, demand: Demand): Condition {
  if (demand === 'shut-down') return { state: 'unusable', obstacle: failure === 'EBADE' ? 'reservation' : 'io-error' };
  if (failure === 'EBADE' && demand !== 'reads') return { state: 'waiting', obstacle: 'reservation' };
  if (!failure && demand === 'locked') return { state: 'waiting', obstacle: 'locks' };
  return conditionOf(failure, demand);
}

function flowOf(failure: IoFailure | undefined, demand: Demand | undefined): Flow {
  if (!demand) return 'idle';
  if (failure === 'blocked') return 'queued';
  if (failure === 'EIO') return 'failed';
  if (failure === 'EBADE') return demand === 'reads' ? 'idle' : 'refused';
  return !failure && (demand === 'writes' || demand === 'locked') ? demand : 'idle';
}

/** The mount and the guests on a device. A file system that is mounted in several places is drawn at the first. */
function usersOf(world: World, machine: Machine, { device, layer }: DeviceLayer): DeviceLayer[] {
  const failure = ioFailure({ world, machine, device }, 'write');
  const base = { machine: machine.name, below: [layer.id], disks: layer.disks, region: layer.region };

  const demand = mountDemand(world, machine, device);
  const path = demand && mountsOf(machine, device)[0]?.target;
  const layers = guestsUsing(machine, device).map(
    (name): StackLayer => ({
      ...base,
      id: `${layer.id} ${name}`,
      kind: 'guest',
      name,
      path: name,
      ...conditionOf(failure, 'writes'),
    }),
  );
  if (demand && path)
    layers.push({
      ...base,
      id: `${layer.id} mount`,
      kind: 'mount',
      name: path,
      path,
      ...mountCondition(failure, demand),
    });

  return layers.map((each) => ({ layer: each, device }));
}

/** From the bottom up. */
export function stackOf(world: World, machine: Machine, shared: readonly SharedDisk[]): DeviceLayer[] {
  const devices = Object.values(machine.devices ?? {});
  const demands = demandsOn(world, machine);
  const found = new Map<BlockDevice, DeviceLayer>();

  // Mirrors and snapshots are built from hidden volumes.
  const isHidden = ({ type, name }: BlockDevice) =>
    type === 'lvm' && devices.some((above) => above.type === 'lvm' && above.below.includes(name));

  const layersUnder = ({ below }: BlockDevice): StackLayer[] =>
    devices
      .filter(({ name }) => below.includes(name))
      .flatMap((lower) => (isHidden(lower) ? layersUnder(lower) : layerOf(lower).layer));

  // Writes don't fail on a dead path while its multipath device holds them back.
  const isQueuedAbove = ({ name }: BlockDevice) =>
    devices.some(
      (above) =>
        above.backing.driver === 'multipath' &&
        above.below.includes(name) &&
        ioFailure({ world, machine, device: above }, 'write') === 'blocked',
    );

  function layerOf(device: BlockDevice): DeviceLayer {
    const known = found.get(device);
    if (known) return known;

    const kind = kindOf(device);
    const lower = [...new Set(layersUnder(device))];
    const disk = shared.find(({ isSeenAs }) => isSeenAs(device));
    const disks = disk ? [disk.id] : [...new Set(lower.flatMap((each) => each.disks))];
    const failure = ioFailure({ world, machine, device }, 'write');
    const demand = demands.get(device.name);

    const layer: StackLayer = {
      id: `${machine.name} ${device.mapping ?? device.name}`,
      machine: machine.name,
      kind,
      ...namesOf(device),
      ...conditionOf(failure, demand, kind === 'drbd'),
      below: lower.map(({ id }) => id),
      disks,
      region: kind === 'volume' ? device.mapping : disks[0] && areaId(disks[0], device.partition?.number),
      ...(disk && {
        session: sessionIdOf(machine, device),
        flow: flowOf(isQueuedAbove(device) ? 'blocked' : failure, demand),
      }),
    };
    found.set(device, { layer, device });
    return { layer, device };
  }

  for (const device of devices) if (!isHidden(device) && device.type !== 'rom') layerOf(device);

  const layers = [...found.values()];
  return [...layers, ...layers.flatMap((each) => usersOf(world, machine, each))];
}
