/** What is on a disk, read once from the disk itself. */
import { mappingOf } from '../../storage/lvm/mapper';
import type { Directory } from '../../world/file';
import type { LogicalVolume, PvLabel, VolumeGroup } from '../../world/lvm';
import type { Content } from '../../world/medium';
import { contentAt, type SharedDisk } from '../disks';
import type { Area, Stretch, VolumeView } from './storage-view';

const FILES_MAX = 3;

/** Finds what belongs to an area or volume on other disks and machines. */
interface Surroundings {
  readonly disks: readonly SharedDisk[];
  readonly ownerOf: (systemId: string) => string | undefined;
}

export const areaId = (disk: string, partition = 0): string => `${disk} ${partition}`;

function typeOf(content: Content | undefined): string {
  if (content?.kind === 'system') return content.system.distribution;
  if (content?.kind === 'sbd') return 'sbd';
  return content && 'signature' in content ? content.signature.type : '';
}

/** Hidden files are left out, as ls does: the exportfs agent keeps one in each directory. */
export function latestFiles({ entries }: Directory): string[] {
  const files = Object.entries(entries).filter(([name, { kind }]) => kind === 'file' && !name.startsWith('.'));
  const latest = files.sort(([, a], [, b]) => b.mtime - a.mtime).slice(0, FILES_MAX);
  return latest.map(([name]) => name).sort();
}

/** `before`: how much of the volume lies on earlier stretches. */
function describe(content: Content | undefined, size: number, before = 0) {
  if (content?.kind !== 'filesystem') return { content: typeOf(content), filled: content ? 1 : 0 };

  return {
    content: typeOf(content),
    filled: Math.min(1, Math.max(0, (content.size - before) / size)),
    ...(content.signature.type === 'gfs2' && { files: latestFiles(content.tree.root) }),
  };
}

/** What a logical volume begins with, on whichever disk that is. Undefined if no shared disk tells. */
function headOf({ disks }: Surroundings, vg: VolumeGroup, lv: LogicalVolume): { content?: Content } | undefined {
  const first = lv.segments.find(({ isMetadata }) => !isMetadata);
  if (!first || lv.origin) return undefined;

  for (const disk of disks)
    for (const { offset, content } of disk.extents)
      if (content.kind === 'pv' && content.signature.uuid === first.pv)
        return { content: contentAt(disk.extents, offset + content.dataStart + first.start * vg.extentSize) };

  return undefined;
}

function logicalVolumes(surroundings: Surroundings, { vg, signature, dataStart }: PvLabel, at: number): VolumeView[] {
  if (!vg) return [];

  const volumes = vg.lvs.flatMap((lv) => {
    const head = headOf(surroundings, vg, lv);
    const segments = lv.segments.filter(({ isMetadata }) => !isMetadata);
    const isLinear = !lv.images && !lv.striping;

    return segments.flatMap(({ pv, start, extents }, index) => {
      if (pv !== signature.uuid) return [];

      const size = extents * vg.extentSize;
      const before = isLinear ? segments.slice(0, index).reduce((total, each) => total + each.extents, 0) : 0;
      return {
        id: mappingOf(vg.name, lv.name),
        name: lv.name,
        start: at + dataStart + start * vg.extentSize,
        size,
        createdAt: lv.createdAt,
        isUnread: !head,
        ...describe(head?.content, size, before * vg.extentSize),
      };
    });
  });
  return volumes.sort((a, b) => a.start - b.start);
}

function areaAt(surroundings: Surroundings, disk: SharedDisk, { start, size }: Stretch, partition?: number): Area {
  const content = contentAt(disk.extents, start);
  const area = { id: areaId(disk.id, partition), partition, start, size };

  if (content?.kind === 'pv') {
    const { name = '', systemId = '', cluster = '' } = content.vg ?? {};
    const owner = systemId ? surroundings.ownerOf(systemId) : undefined;
    const group = { name, systemId, owner, isShared: cluster !== '' };
    return { ...area, group, volumes: logicalVolumes(surroundings, content, start) };
  }

  const volume = { id: area.id, name: '', start, size, ...describe(content, size) };
  return { ...area, volumes: volume.content ? [volume] : [] };
}

export function areasOn(surroundings: Surroundings, disk: SharedDisk): Area[] {
  const table = contentAt(disk.extents, 0);
  if (table?.kind !== 'partitions') {
    const whole = areaAt(surroundings, disk, { start: 0, size: disk.size });
    return whole.group || whole.volumes.length > 0 ? [whole] : [];
  }

  // An extended partition only holds the logical ones.
  const partitions = table.partitions.filter(
    (each) => !table.partitions.some(({ start }) => start > each.start && start < each.start + each.size),
  );
  return partitions
    .filter(({ start }) => start > 0)
    .sort((a, b) => a.start - b.start)
    .map((each) => areaAt(surroundings, disk, each, each.number));
}
