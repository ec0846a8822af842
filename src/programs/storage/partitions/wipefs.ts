import { baseName } from '../../../machine/files';
import { refuse } from '../../kit/errors';
import { chooseFields, columnComplaint, type Field, listing } from '../../kit/listing';
import { optionList } from '../../kit/options';
import { RawDevice } from '../storage-utils/raw-device';
import { utilLinuxTool, wrongUsage } from '../storage-utils/util-linux';
import { informKernel, SECTOR } from './label';

/** The bytes by which a content is known. */
interface Magic {
  readonly disk: RawDevice;
  readonly type: string;
  /** Where the content begins. */
  readonly start: number;
  readonly offset: number;
  readonly bytes: string;
}

const BOOT_MARK = [0x1fe, '\x55\xaa'] as const;
/** By the beginning of a type's name. */
const MARKS: Readonly<Record<string, readonly [offset: number, bytes: string]>> = {
  xfs: [0, 'XFSB'],
  ext: [0x438, '\x53\xef'],
  gfs2: [0x10000, '\x01\x16\x19\x70'],
  swap: [0xff6, 'SWAPSPACE2'],
  LVM2: [0x218, 'LVM2 001'],
};

function drbdMagic(disk: RawDevice): Magic[] {
  const { mirrorMark } = disk;
  if (!mirrorMark) return [];

  const { start, offset, signature } = mirrorMark;
  return [{ disk, type: 'drbd', start, offset, bytes: `\x83\x74\x02${signature.version === 'v09' ? '\x6d' : '\x6b'}` }];
}

function magicsOf(disk: RawDevice): Magic[] {
  const magic = (type: string, offset: number, bytes: string) => ({ disk, type, start: 0, offset, bytes });
  const content = disk.content();
  if (content?.kind === 'partitions') {
    if (content.scheme === 'dos') return [magic('dos', ...BOOT_MARK)];
    return [
      magic('gpt', SECTOR, 'EFI PART'),
      magic('gpt', disk.device.size - SECTOR, 'EFI PART'),
      magic('PMBR', ...BOOT_MARK),
    ];
  }
  const { type = '', version = '' } = disk.signature() ?? {};
  if (type === 'vfat')
    return [
      magic(type, version === 'FAT32' ? 0x52 : 0x36, version.padEnd(8)),
      magic(type, 0, '\xeb'),
      magic(type, ...BOOT_MARK),
    ];
  return Object.entries(MARKS).flatMap(([name, mark]) => (type.startsWith(name) ? [magic(type, ...mark)] : []));
}

/** The columns that the real tool's `--help` lists. */
const REAL_COLUMNS = `UUID LABEL LENGTH TYPE OFFSET USAGE DEVICE`;

const FIELDS: readonly Field<Magic>[] = [
  { name: 'DEVICE', value: ({ disk }) => baseName(disk.path) },
  { name: 'OFFSET', value: ({ offset }) => `0x${offset.toString(16)}` },
  { name: 'TYPE', value: ({ type }) => type },
  { name: 'UUID', value: ({ disk, start }) => (start > 0 ? disk.mirrorMark?.signature : disk.signature())?.uuid ?? '' },
  { name: 'LABEL', value: ({ disk, start }) => disk.signature(start)?.label ?? '' },
];

const hex = (number: number, digits: number) => number.toString(16).padStart(digits, '0');

function erased({ disk, type, offset, bytes }: Magic): string {
  const codes = [...bytes].map((byte) => hex(byte.charCodeAt(0), 2));
  return `${disk.path}: ${codes.length} ${codes.length === 1 ? 'byte was' : 'bytes were'} erased at offset 0x${hex(offset, 8)} (${type}): ${codes.join(' ')}\n`;
}

export const wipefs = utilLinuxTool(
  'wipefs [options] <device>',
  optionList(
    '-a, --all  erase every signature',
    '-f, --force  also on a device in use',
    '-i, --noheadings',
    '-J, --json',
    '-n, --no-act  only say what would be erased',
    '-O, --output=LIST  the columns',
    '-q, --quiet',
    '-t, --types=LIST  only signatures of these types',
  ),
  async (process, given) => {
    if (given.operands.length === 0) wrongUsage('wipefs', 'no device specified');
    const fields = chooseFields(
      FIELDS,
      FIELDS.map(({ name }) => name),
      given.value('output'),
    );
    if (typeof fields === 'string') refuse(`wipefs: ${columnComplaint(fields, REAL_COLUMNS)}`);
    const found: Magic[] = [];
    for (const path of given.operands) {
      const complaint = (reason: string) => `wipefs: error: ${path}: probing initialization failed: ${reason}`;
      const disk = await RawDevice.open(process, path, complaint);
      const magics = [...drbdMagic(disk), ...magicsOf(disk)].filter(
        ({ type }) => given.value('types')?.split(',').includes(type) ?? true,
      );
      if (!given.has('all')) {
        found.push(...magics);
        continue;
      }
      if (disk.isBusy && !given.has('force')) refuse(complaint('Device or resource busy'));
      if (magics.length === 0) continue;
      const rereads = disk.content()?.kind === 'partitions' && !given.has('force');
      if (rereads && (disk.isImage || disk.device.type === 'part')) {
        const nested = magics.map(
          ({ type }) => `wipefs: ${path}: ignoring nested "${type}" partition table on non-whole disk device\n`,
        );
        await process.stderr.write(`${nested.join('')}wipefs: Use the --force option to force erase.\n`);
        continue;
      }
      for (const { type, start } of given.has('no-act') ? [] : magics) {
        const failure = await disk.write(null, start);
        if (failure) refuse(`wipefs: ${path}: failed to erase ${type} magic string: ${failure}`);
      }
      if (!disk.isBusy) informKernel(disk);
      if (!given.has('quiet')) await process.stdout.write(magics.map(erased).join(''));
      if (rereads) await process.stdout.write(`${path}: calling ioctl to re-read partition table: Success\n`);
    }
    const rows = found.map((item) => ({ item, below: [] }));
    if (rows.length > 0)
      await process.stdout.write(
        listing('signatures', fields, rows, given.has('json') ? 'json' : 'table', !given.has('noheadings')),
      );
  },
);
