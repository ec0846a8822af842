/** The system disk of a guest on a node: an image file or a block device. */
import { plain } from '../kernel/plain';
import { lookup, peekInode, readFileIfThere, volumeAt } from '../machine/files';
import { emptyMachine } from '../machine/image';
import { selfContained, systemOf } from '../machine/system';
import { checkEstablished } from '../network/reach';
import type { System } from '../world/image';
import type { Machine } from '../world/machine';
import type { World } from '../world/world';
import { findDevice } from './devices';
import { type IoFailure, ioFailure, type Place, placeOf, readContent, writeContent } from './io';

export function devicePlace(world: World, machine: Machine, path: string): Place | undefined {
  const device = findDevice(machine, path);
  return device && { world, machine, device };
}

/** What a write to the disk would run into now. */
export function diskFailure(world: World, node: Machine, path: string): IoFailure | undefined {
  const place = devicePlace(world, node, path);
  if (place) return ioFailure(place, 'write');

  const volume = volumeAt(node, path);
  const nfs = volume?.nfs;
  if (volume?.waiting || nfs?.holds === 'lookup') return 'blocked';
  if (nfs && checkEstablished(world, node.name, nfs.address, nfs.port).kind !== 'connected') return 'blocked';
  if (volume?.failure || !peekInode(node, path)) return 'EIO';

  const [device] = Object.entries(node.volumes ?? {}).find(([, { id, disk }]) => disk && id === volume?.id) ?? [];
  return device === undefined ? undefined : ioFailure(placeOf(world, node, device), 'write');
}

export function systemOn(world: World, node: Machine, path: string): System | undefined {
  const file = peekInode(node, path);
  if (file?.kind === 'file') return file.image && selfContained(world, file.image).system;
  return readContent(devicePlace(world, node, path), 'system')?.system;
}

/** Replaces the system on a disk, past the node's cache. */
export function storeSystem(world: World, node: Machine, path: string, system: System): void {
  const file = lookup(node, path);
  Object.freeze(system);
  if (file?.kind !== 'file' || !file.image) {
    writeContent(devicePlace(world, node, path), { kind: 'system', system });
    return;
  }

  file.image = { ...plain(file.image), system };
  file.mtime = world.epoch + world.now;
  const volume = volumeAt(node, path);
  if (volume?.disk || volume?.nfs) Object.assign(volume, { dirty: true, synchronous: true });
}

/** A machine that is off and has a system's files, for the functions that read files. */
export const machineWith = (system: System): Machine => ({
  ...emptyMachine({ name: 'guest', time: 0 }),
  ...systemOf(system),
});

/** Undefined if the file is missing, or the disk is unreadable or damaged. */
export function readGuestFile(world: World, node: Machine, disk: string, path: string): string | undefined {
  const system = systemOn(world, node, disk);
  return system && !system.isDamaged ? readFileIfThere(machineWith(system), path) : undefined;
}
