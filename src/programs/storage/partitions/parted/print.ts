import { attempt, refuse } from '../../../kit/errors';
import { table } from '../../../kit/table';
import { parted } from '../../../kit/table-styles';
import type { RawDevice } from '../../storage-utils/raw-device';
import { showJson } from '../json';
import { alignUp, bytesOf, type Entry, type Label, SECTOR, type Span, sectorsOf } from '../label';
import { isExtended, typeOf } from '../types';
import { filesystemAt, type Session } from './session';

export const bootFlag = ({ scheme }: Label): string => (scheme === 'dos' ? 'boot' : 'legacy_boot');
export const labelName = ({ scheme }: Label): string => (scheme === 'dos' ? 'msdos' : scheme);

export function flagsOf(label: Label, { bootable, type }: Entry): string[] {
  return [...(bootable ? [bootFlag(label)] : []), ...(typeOf(type)?.flags ?? [])];
}

function modelOf({ isImage, device: { drive, mapping, type, name } }: RawDevice): [model: string, transport: string] {
  if (isImage) return ['', 'file'];
  if (type === 'loop') return ['Loopback device', 'loopback'];
  if (mapping) return [`Linux device-mapper (${type === 'mpath' ? 'multipath' : 'linear'})`, 'dm'];
  if (name.startsWith('vd')) return ['Virtio Block Device', 'virtblk'];
  return drive?.model ? [`${drive.vendor} ${drive.model}`, 'scsi'] : ['Unknown', 'unknown'];
}

/** A DOS table keeps the rest of each boot record's track. */
const trackOf = ({ isImage }: RawDevice) => (isImage ? 32 : 2);

function rowsOf(session: Session, label: Label | undefined, withFree: boolean) {
  const { disk } = session;
  const row = (span: Span, number: number, type: string, name = '', flags: string[] = []) => ({
    first: span.first,
    number,
    places: [span.first * SECTOR, (span.last + 1) * SECTOR - 1, bytesOf(span)].map((byte) => session.show(byte)),
    type,
    name,
    filesystem: number === 0 ? '' : session.intended.get(span.first) || filesystemAt(disk, span.first * SECTOR),
    flags,
  });
  if (!label) return filesystemAt(disk, 0) ? [row({ first: 0, last: sectorsOf(disk) - 1 }, 1, 'primary')] : [];
  const kind = (entry: Entry) => (label.isLogical(entry) ? 'logical' : isExtended(entry) ? 'extended' : 'primary');
  // A DOS partition is made with the flag lba, which only some types keep on the disk.
  const flags = (entry: Entry) => [
    ...new Set([
      ...flagsOf(label, entry),
      ...(label.scheme === 'dos' && session.intended.has(entry.first) ? ['lba'] : []),
    ]),
  ];
  const gaps = withFree ? [...label.gaps(), ...label.gaps(true, 0)] : [];
  const records = [1, label.extended?.first];
  const free = gaps.map((gap) =>
    records.includes(gap.first) ? { ...gap, first: alignUp(gap.first + 1, trackOf(disk)) } : gap,
  );
  return [
    ...label.entries.map((entry) => row(entry, entry.number, kind(entry), entry.name, flags(entry))),
    ...free.filter(({ first, last }) => first < last).map((gap) => row(gap, 0, 'free')),
  ].sort((a, b) => a.first - b.first);
}

type Rows = ReturnType<typeof rowsOf>;

function tableOf(kind: string, rows: Rows): string {
  const own = <T>(type: T, filesystem: T, name: T) => [
    ...(kind === 'msdos' ? [type] : []),
    filesystem,
    ...(kind === 'gpt' ? [name] : []),
  ];
  const cells = rows.map(({ number, places, type, filesystem, name, flags }) =>
    number === 0
      ? ['', ...places, ...own('', 'Free Space', '')]
      : [String(number).padStart(2), ...places, ...own(type, filesystem, name), flags.join(', ')],
  );
  return `\n${table(parted, ['Number', 'Start', 'End', 'Size', ...own('Type', 'File system', 'Name'), 'Flags'], cells)}\n`;
}

/** The disk and its table. Without one the disk is shown all the same, and the command fails. */
export async function printDisk(session: Session, withFree = false): Promise<void> {
  const { disk, path, settings } = session;
  let label: Label | undefined;
  const isBare = filesystemAt(disk, 0) !== '';
  const status = await attempt(disk.process, async () => {
    if (!isBare) label = await session.label();
  });
  const kind = label ? labelName(label) : isBare ? 'loop' : 'unknown';
  const [model, transport] = modelOf(disk);
  const size = session.show(disk.device.size);
  const rows = rowsOf(session, label, withFree);
  if (settings.format === 'machine') {
    const lines = rows.map(({ number, places, filesystem, name, flags }) =>
      number === 0 ? [1, ...places, 'free'] : [number, ...places, filesystem, name, flags.join(', ')],
    );
    await session.say(
      [['BYT'], [path, size, transport, SECTOR, SECTOR, kind, model, ''], ...lines]
        .map((line) => `${line.join(':')};\n`)
        .join(''),
    );
  } else if (settings.format === 'json') {
    const partitions = rows.map(({ number, places: [start, end, size], type, name, filesystem, flags }) => ({
      number,
      start,
      end,
      size,
      type,
      ...(name && { name }),
      ...(filesystem && { filesystem }),
      ...(flags.length > 0 && { flags }),
    }));
    const sectors = { 'logical-sector-size': SECTOR, 'physical-sector-size': SECTOR };
    await session.say(
      showJson({
        disk: {
          path,
          size,
          model,
          transport,
          ...sectors,
          label: kind,
          ...(status === 0 && { 'max-partitions': label?.slots ?? 1, partitions }),
        },
      }),
    );
  } else {
    await session.say(
      `Model: ${model} (${transport})\nDisk ${path}: ${size}\nSector size (logical/physical): 512B/512B\nPartition Table: ${kind}\nDisk Flags: \n${status === 0 ? tableOf(kind, rows) : ''}`,
    );
  }
  if (status !== 0) refuse();
}
