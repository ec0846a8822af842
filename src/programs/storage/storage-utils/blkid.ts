import { notSimulated } from '../../../kernel/support';
import { FileError } from '../../../machine/files';
import type { Process } from '../../../shell/process';
import { blockDevices, devicePath } from '../../../storage/devices';
import { visibleSignature } from '../../../storage/drbd/signature';
import { readContent } from '../../../storage/io';
import { refuse } from '../../kit/errors';
import { harmless, optionList } from '../../kit/options';
import { program, warn } from '../../kit/program';
import { gnu } from '../../options';
import { at, openDevice } from './access';

type Tag = readonly [name: string, value: string];

/** What is on the disk now. Of a device that can't be opened blkid says nothing. */
async function tagsOf(process: Process, path: string): Promise<Tag[]> {
  try {
    const place = at(process, await openDevice(process, path));
    const { partition } = place.device;
    const signature = visibleSignature(place);
    const table = readContent(place, 'partitions');
    return Object.entries({
      LABEL: signature?.label,
      UUID: signature?.uuid,
      BLOCK_SIZE: signature?.blockSize,
      TYPE: signature?.type,
      PTUUID: table?.id,
      PTTYPE: table?.scheme,
      PARTLABEL: partition?.name,
      PARTUUID: partition?.uuid,
    }).flatMap(([name, value]): Tag[] => (value ? [[name, String(value)]] : []));
  } catch (error) {
    if (error instanceof FileError) return [];
    throw error;
  }
}

const FORMATS: Readonly<Record<string, (path: string, tags: readonly Tag[]) => string[]>> = {
  full: (path, tags) => [
    `${path}: ${tags.map(([name, value]) => `${name}="${value.replace(/["\\]/g, '\\$&')}"`).join(' ')}`,
  ],
  value: (_, tags) => tags.map(([, value]) => value),
  device: (path) => [path],
  export: (path, tags) => [
    `DEVNAME=${path}`,
    ...tags.map(([name, value]) => `${name}=${value.replace(/[ \\"'$`<>]/g, '\\$&')}`),
  ],
};

/** blkid: what is found on the devices. Status 2: nothing. */
export const blkid = program(
  gnu(
    optionList(
      'tag: -s, --match-tag=VALUE',
      'token: -t, --match-token=VALUE',
      'format: -o, --output=VALUE',
      '-U, --uuid=VALUE',
      '-L, --label=VALUE',
      'one: -l, --list-one',
      '-p, --probe',
      harmless('-c, --cache-file=FILE'),
    ),
    { status: 4 },
  ),
  async (process, options) => {
    // There is no cache to bypass, but a probe also prints tags that devices here don't have.
    if (options.has('probe') && !options.has('tag')) {
      await warn(process, notSimulated('--probe without --match-tag', 'blkid -p -s TYPE'));
    }
    const lookup = (['uuid', 'label'] as const).find((key) => options.has(key));
    const token = lookup
      ? `${lookup.toUpperCase()}=${options.value(lookup)}`
      : options.value('token')?.replaceAll('"', '');
    const format = lookup ? 'device' : (options.value('format') ?? 'full');
    const show = Object.hasOwn(FORMATS, format) && FORMATS[format];
    if (!show) {
      const isReal = format === 'list' || format === 'udev';
      refuse(
        `blkid: ${isReal ? notSimulated(`-o ${format}`, 'blkid -o export') : `unsupported output format ${format}`}`,
        4,
      );
    }
    const all = blockDevices(process.machine);
    const unpartitioned = all.filter(
      ({ name }) => !all.some(({ type, below }) => type === 'part' && below.includes(name)),
    );
    let shown = 0;
    for (const path of options.operands.length > 0 ? options.operands : unpartitioned.map(devicePath)) {
      const tags = await tagsOf(process, path);
      const kept = tags.filter(([name]) => !options.has('tag') || options.values('tag').includes(name));
      if (kept.length === 0 || (token && !tags.some((tag) => tag.join('=') === token))) continue;
      await process.stdout.write(`${shown++ > 0 && format === 'export' ? '\n' : ''}${show(path, kept).join('\n')}\n`);
      if (lookup || options.has('one')) break;
    }
    return shown > 0 ? 0 : 2;
  },
);
