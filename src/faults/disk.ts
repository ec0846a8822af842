import { lookup, removeFileIfThere } from '../machine/files';
import { releaseAgents } from '../pacemaker/executor/slow-disk';
import { flushSyslog } from '../shell/syslog';
import { findDevice } from '../storage/devices';
import { mountOf, mountTable } from '../storage/mounts';
import { reserve, spaceLeft } from '../storage/space';
import type { Machine } from '../world/machine';
import type { Millis } from '../world/time';
import type { World } from '../world/world';
import type { FaultOf } from './fault';

/** The file that fills a file system, placed in its root. */
const BALLAST = 'ballast';

/** Longer than the default operation timeout. */
const SLOW_MS: Millis = 30_000;

/** Fills or frees a file system, or changes the speed of a machine's disks. */
export function changeDisk(world: World, fault: FaultOf<'disk'>): string | null {
  const machine = world.machines[fault.machine] as Machine;
  switch (fault.action) {
    case 'slow':
      machine.diskDelayMs = Math.round(fault.delay ?? SLOW_MS);
      return null;
    case 'fast':
      delete machine.diskDelayMs;
      releaseAgents(world, machine);
      return null;
    case 'fill':
      return fill(world, machine, fault.path ?? '/');
    case 'free': {
      // What was logged while the disk was full must not reach rsyslog's files later.
      flushSyslog(world, machine);

      const target = mountOf(mountTable(machine), fault.path ?? '/')?.target;
      if (target !== undefined) removeFileIfThere(machine, ballastAt(target), world.epoch + world.now);
      return null;
    }
  }
}

const ballastAt = (target: string) => `${target === '/' ? '' : target}/${BALLAST}`;

function fill(world: World, machine: Machine, path: string): string | null {
  const mount = mountOf(mountTable(machine), path);
  const isDisk = mount && findDevice(machine, mount.source) && spaceLeft(machine, path) !== null;
  if (!isDisk) return `${machine.name} has no disk at ${path}`;

  // rsyslog's files are written late, but must get what was logged while there was room.
  flushSyslog(world, machine);

  const free = spaceLeft(machine, path) ?? 0;
  if (free > 0)
    reserve(machine, ballastAt(mount.target), free, { time: world.epoch + world.now, mode: 0o600 }).size = free;
  return null;
}

/** The mount points that a `fill` fault has filled. */
export function filledMounts(machine: Machine): string[] {
  if (!machine.crowded && !machine.volumes) return [];
  const targets = mountTable(machine).map(({ target }) => target);
  return targets.filter((target) => lookup(machine, ballastAt(target)) !== undefined);
}
