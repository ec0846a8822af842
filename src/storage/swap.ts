import { entryOf } from '../kernel/records';
import { readFileIfThere, writeFile } from '../machine/files';
import { SWAPS_HEADING } from '../machine/image/kernelfs';
import { kernelLog } from '../machine/log';
import type { Machine } from '../world/machine';
import type { BlockDevice } from '../world/storage';
import { isBusy } from './devices';
import { BLOCK } from './filesystem';
import { type Place, readContent } from './io';

/** A line of /proc/swaps. */
export interface SwapArea {
  readonly path: string;
  readonly type: string;
  readonly kib: number;
  readonly priority: number;
}

export function swapAreas(machine: Machine): SwapArea[] {
  const lines = (readFileIfThere(machine, '/proc/swaps') ?? '').matchAll(/^(\/.*?) +(\w+)\t+(\d+)\t+\d+\t+(-?\d+)$/gm);
  return [...lines].map(([, path = '', type = '', kib, priority]) => ({
    path,
    type,
    kib: Number(kib),
    priority: Number(priority),
  }));
}

/** Returns the path of a swap area. A swap file is represented as a device whose name is the file's path. */
const pathOf = ({ name }: BlockDevice) => (name.startsWith('/') ? name : `/dev/${name}`);

export const isSwapping = (machine: Machine, device: BlockDevice): boolean =>
  swapAreas(machine).some(({ path }) => path === pathOf(device));

/** Enables a swap area. Returns swapon's error message on failure. */
export function swapOn(place: Place, priority?: number): string | undefined {
  const { world, machine, device } = place;
  const header = readContent(place, 'swap');
  if (!header) return 'read swap header failed';
  if (isBusy(machine, device) || isSwapping(machine, device)) return 'swapon failed: Device or resource busy';
  const areas = swapAreas(machine);
  const known = entryOf(machine.devices, device.name);
  const area = {
    path: pathOf(device),
    type: known ? 'partition' : 'file',
    kib: (Math.min(Math.floor(header.size / BLOCK), Math.floor(device.size / BLOCK) - 1) * BLOCK) / 1024,
    priority: priority ?? Math.min(-1, ...areas.map((each) => each.priority)) - 1,
  };
  if (known) known.holder = 'swap';
  kernelLog(
    world,
    machine.name,
    `Adding ${area.kib}k swap on ${area.path}.  Priority:${area.priority} extents:1 across:${area.kib}k FS`,
  );
  return setAreas(place, [...areas, area]);
}

export function swapOff(place: Place): string | undefined {
  const { machine, device } = place;
  if (!isSwapping(machine, device)) return 'swapoff failed: Invalid argument';
  delete entryOf(machine.devices, device.name)?.holder;
  return setAreas(
    place,
    swapAreas(machine).filter(({ path }) => path !== pathOf(device)),
  );
}

function setAreas({ world, machine }: Place, areas: readonly SwapArea[]): undefined {
  const time = world.epoch + world.now;
  const lines = areas.map(
    ({ path, type, kib, priority }) =>
      `${path.padEnd(39)} ${type === 'file' ? 'file\t' : type}\t${kib}\t\t0\t\t${priority}\n`,
  );
  writeFile(machine, '/proc/swaps', SWAPS_HEADING + lines.join(''), { time });
  const total = String(areas.reduce((sum, { kib }) => sum + kib, 0)).padStart(9);
  const memory = readFileIfThere(machine, '/proc/meminfo') ?? '';
  writeFile(
    machine,
    '/proc/meminfo',
    memory.replace(/^(Swap(?:Total|Free):).*/gm, (_, name) => `${name.padEnd(15)}${total} kB`),
    { time },
  );
}
