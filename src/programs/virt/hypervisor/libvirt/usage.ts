/** What a running domain has used. Nothing counts processor time, requests or packets, so they are estimated from its uptime. */
import { entryOf } from '../../../../kernel/records';
import type { Machine } from '../../../../world/machine';
import type { World } from '../../../../world/world';

export interface DiskUsage {
  readonly reads: number;
  readonly readBytes: number;
  readonly readNs: number;
  readonly writes: number;
  readonly writtenBytes: number;
  readonly writeNs: number;
  readonly flushes: number;
  readonly flushNs: number;
}

/** The share of a processor that an idle guest takes. */
const IDLE_LOAD = 0.04;
/** The share of its memory that a guest has touched. */
export const USED_MEMORY = 0.3;

const BOOT_READS = 6000;
/** The kernel looks at the partition table of every other disk. */
const PROBE_READS = 50;
const REQUEST_BYTES = 32_768;
const REQUEST_NS = 400_000;
const WRITEBACK_MS = 5000;
const PACKET_BYTES = 120;

const uptimeOf = (world: World, guest: Machine) => Math.max(0, world.now - guest.bootedAt);

/** Without an operating system, only the firmware runs. */
function hasSystem(host: Machine, guest: Machine): boolean {
  const system = entryOf(host.qemu, guest.name)?.os;
  return system ? system.state !== 'unbootable' && system.state !== 'booting' : !guest.blank;
}

export const cpuTimeMs = (world: World, guest: Machine): number => uptimeOf(world, guest) * IDLE_LOAD;

/** QEMU's own share of the processor time, in ns. The rest is the guest's. */
export function cpuTimes(world: World, guest: Machine): { time: number; user: number; system: number } {
  const time = Math.round(cpuTimeMs(world, guest) * 1e6);
  return { time, user: Math.round(time / 10), system: Math.round(time / 5) };
}

export const residentKib = ({ memoryMib }: Machine): number => Math.round(memoryMib * 1024 * USED_MEMORY);

export function diskUsage(world: World, host: Machine, guest: Machine, isSystemDisk: boolean): DiskUsage {
  const isUp = hasSystem(host, guest);
  const reads = isUp ? (isSystemDisk ? BOOT_READS : PROBE_READS) : Number(isSystemDisk);
  const flushes = isUp && isSystemDisk ? Math.floor(uptimeOf(world, guest) / WRITEBACK_MS) : 0;
  const writes = 4 * flushes;
  return {
    reads,
    readBytes: reads * (isUp ? REQUEST_BYTES : 512),
    readNs: reads * REQUEST_NS,
    writes,
    writtenBytes: writes * REQUEST_BYTES,
    writeNs: writes * REQUEST_NS,
    flushes,
    flushNs: flushes * REQUEST_NS,
  };
}

/** In each direction: a packet a second. */
export function interfaceUsage(world: World, host: Machine, guest: Machine): { packets: number; bytes: number } {
  const packets = hasSystem(host, guest) ? Math.floor(uptimeOf(world, guest) / 1000) : 0;
  return { packets, bytes: packets * PACKET_BYTES };
}
