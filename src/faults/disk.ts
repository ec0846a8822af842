import { lookup, removeFileIfThere } from '../machine/files';
import { findDevice } from '../storage/devices';
import { mountOf, mountTable } from '../storage/mounts';
import { reserve, spaceLeft } from '../storage/space';
import type { Machine } from '../world/machine';
import type { Millis } from '../world/time';
import type { World } from '../world/world';
import type { FaultOf } from './fault';

/** The file that takes all the room, at the top of its file system. */
const BALLAST = 'ballast';

/** Longer than the usual time-out of an operation. */
const SLOW_MS: Millis = 30_000;

/** Fills a file system or makes room again, makes a machine's disks slow or quick. */
export function changeDisk(world: World, fault: FaultOf<'disk'>): string | null {
  const machine = world.machines[fault.machine] as Machine;
  switch (fault.action) {
    case 'slow':
      machine.diskDelayMs = Math.round(fault.delay ?? SLOW_MS);
      return null;
    case 'fast':
      delete machine.diskDelayMs;
      return null;
    case 'fill':
      return fill(world, machine, fault.path ?? '/');
    case 'free': {
      const target = mountOf(mountTable(machine), fault.path ?? '/')?.target;
      if (target !== undefined) removeFileIfThere(machine, ballastAt(target), world.epoch + world.now);
      return null;
    }
  }
}

const ballastAt = (target: string) => `${target === '/' ? '' : target}/${BALLAST}`;

function fill(world: World, machine: Machine, path: string): string | null {
  const mount = mountOf(mountTable(machine), path);
  const room = mount && findDevice(machine, mount.source) ? spaceLeft(machine, path) : null;
  if (!mount || room === null) return `${machine.name} has no disk at ${path}`;
  if (room > 0)
    reserve(machine, ballastAt(mount.target), room, { time: world.epoch + world.now, mode: 0o600 }).size = room;
  return null;
}

/** Where file systems of a machine were filled. */
export function filledPlaces(machine: Machine): string[] {
  if (!machine.crowded && !machine.volumes) return [];
  const targets = mountTable(machine).map(({ target }) => target);
  return targets.filter((target) => lookup(machine, ballastAt(target)) !== undefined);
}
