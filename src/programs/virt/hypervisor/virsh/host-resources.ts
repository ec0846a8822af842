/** The host's processors and memory. It has one NUMA cell. */
import { readFileIfThere } from '../../../../machine/files';
import { labels } from '../../../kit/labels';
import { domains, isOn } from '../domains';
import type { Connection } from '../libvirt/connection';
import { LibvirtError } from '../libvirt/errors';
import { cpuTimeMs } from '../libvirt/usage';
import { type Command, type Commands, exclusive, facts, lines, numberOf, scaled } from './command';
import { cpuMap, cpuRanges, upTo } from './cpu-list';

/** In KiB. No huge pages are reserved. */
export const PAGE_SIZES = [4, 2048, 1_048_576];

/** The share of its processors that an idle host uses itself. */
const IDLE_SHARE = 0.005;

/** What is left for further domains. */
function freeKib({ world, host }: Connection): number {
  const usedMib = domains(world)
    .filter(isOn)
    .reduce((sum, { memoryMib }) => sum + memoryMib, 0);
  return 1024 * Math.max(0, host.memoryMib - usedMib);
}

function checkCell(cell: number): void {
  if (cell > 0) throw new LibvirtError(`internal error: start cell ${cell} out of range (0-0)`);
}

const freeCell: Command = ({ libvirt, args }) => {
  exclusive(args, 'all', 'cellno');
  const free = String(freeKib(libvirt));
  if (args.has('all'))
    return lines([`    0: ${free.padStart(10)} KiB`, '-'.repeat(20), `Total: ${free.padStart(10)} KiB`]);

  const cell = numberOf(args, 'cellno');
  checkCell(cell ?? 0);
  return `${cell ?? 'Total'}: ${free} KiB\n`;
};

const freePages: Command = ({ libvirt, args }) => {
  exclusive(args, 'all', 'cellno');
  const line = (size: number) => `${size}KiB: ${size === PAGE_SIZES[0] ? freeKib(libvirt) / size : 0}`;
  if (args.has('all')) return lines(['Node 0:', ...PAGE_SIZES.map(line), '']);

  const missing = ['cellno', 'pagesize'].find((name) => !args.has(name));
  if (missing) throw new LibvirtError(`missing ${missing} argument`);
  checkCell(numberOf(args, 'cellno') ?? 0);

  const size = Math.ceil(scaled(args, 'pagesize') / 1024);
  if (!PAGE_SIZES.includes(size))
    throw new LibvirtError(`operation failed: page size ${size} is not available on node 0`);
  return lines([line(size)]);
};

const memoryStats: Command = ({ libvirt, args }) => {
  const cell = numberOf(args, 'cell');
  if (cell)
    throw new LibvirtError(
      'Unable to get number of memory stats',
      'cellNum in virHostMemGetStats must be less than or equal to 0',
    );

  const meminfo = readFileIfThere(libvirt.host, '/proc/meminfo') ?? '';
  const caches = { buffers: /^Buffers:\s*(\d+)/m.exec(meminfo)?.[1], cached: /^Cached:\s*(\d+)/m.exec(meminfo)?.[1] };
  const sizes = { total: libvirt.host.memoryMib * 1024, free: freeKib(libvirt), ...(cell === undefined && caches) };
  return lines(Object.entries(sizes).map(([name, kib]) => `${name.padEnd(7)}: ${String(kib ?? 0).padStart(20)} KiB`));
};

/** The share of the processors' time since the boot that was not idle. */
function busyShare({ world, host }: Connection): number {
  const guestsMs = domains(world)
    .filter(isOn)
    .reduce((sum, guest) => sum + cpuTimeMs(world, guest), 0);
  return Math.min(1, IDLE_SHARE + guestsMs / Math.max(1, (world.now - host.bootedAt) * host.cpus));
}

const split = (busy: number) => ({ user: 0.75 * busy, system: 0.25 * busy, idle: 1 - busy, iowait: 0 });

const cpuStats: Command = async ({ process, libvirt, args }) => {
  const cpu = numberOf(args, 'cpu');
  if (cpu !== undefined && cpu >= libvirt.host.cpus)
    throw new LibvirtError('Unable to get node cpu stats', 'Invalid cpuNum in virHostCPUGetStatsLinux');

  if (args.has('percent')) {
    await process.sleep(1000);
    const { cpus, load = 0 } = libvirt.host;
    const usage = Math.min(1, busyShare(libvirt) + load / cpus);
    const shares = Object.entries({ usage, ...split(usage) });
    return facts(shares.map(([name, share]) => [name, `${(100 * share).toFixed(1).padStart(5)}%`]));
  }

  // The kernel counts in ticks of 10 ms.
  const { world, host } = libvirt;
  const ticks = ((world.now - host.bootedAt) / 10) * (cpu === undefined ? host.cpus : 1);
  const shares = Object.entries(split(busyShare(libvirt)));
  return facts(shares.map(([name, share]) => [name, String(Math.floor(ticks * share) * 1e7).padStart(20)]));
};

const cpuList: Command = ({ libvirt: { host }, args }) => {
  const online = upTo(host.cpus);
  const rows = {
    'CPUs present': String(host.cpus),
    'CPUs online': String(online.length),
    'CPU map': args.has('pretty') ? cpuRanges(online) : cpuMap(online, host.cpus),
  };
  return labels(Object.entries(rows), { width: 16 });
};

export const hostResourceCommands: Commands = {
  'freecell [--cellno <number>] [--all]  Show the memory that is left for domains': freeCell,
  'freepages [--cellno <number>] [--pagesize <number>] [--all]  Show the free pages of the host': freePages,
  'nodecpumap [--pretty]  Show which processors of the host are online': cpuList,
  'nodecpustats [--cpu <number>] [--percent]  Show how busy the processors of the host are': cpuStats,
  'nodememstats [--cell <number>]  Show how the memory of the host is used': memoryStats,
};
