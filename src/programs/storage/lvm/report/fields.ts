/** All that `-o`, `-O` and `-S` can name. */

import { type Place, readContent } from '../../../../storage/io';
import { ownLocks } from '../../../../storage/lockspaces';
import {
  extentsIn,
  imagesOf,
  isSubVolume,
  type LogicalSegment,
  segmentsOf,
  typeOf,
} from '../../../../storage/lvm/layout';
import { deviceOf, extentsPlace, isOpen, mappingOf } from '../../../../storage/lvm/mapper';
import {
  freeExtents,
  type Group,
  isPartial,
  missingPvs,
  pvPath,
  sizeOf,
  snapshotsOf,
  usedAreas,
  volumeNamed,
} from '../../../../storage/lvm/metadata';
import { isMoveVolume, moveOf, progressOf } from '../../../../storage/lvm/move';
import { imageStates } from '../../../../storage/lvm/raid';
import type { Area, LogicalVolume, VolumeGroup } from '../../../../world/lvm';
import type { BlockDevice } from '../../../../world/storage';
import { dateText } from '../dates';
import { lockspaceName } from '../lockd';
import type { Session } from '../session';
import type { Level, Row } from './rows';

export type Cell = string | number | boolean | readonly string[] | undefined;

/** A flag is shown by its word where it is set. */
type Kind = 'text' | 'list' | 'number' | 'size' | 'percent' | { readonly word: string };

export interface Field {
  readonly name: string;
  readonly level: Level;
  /** With blanks up to the least width of its column. */
  readonly heading: string;
  readonly kind: Kind;
  read(row: Row, lvm: Session): Cell;
}

function fieldsOf<Subject>(
  level: Level,
  subjectOf: (row: Row, lvm: Session) => Subject | undefined,
  table: Record<string, [heading: string, kind: Kind, read: (subject: Subject) => Cell]>,
): Field[] {
  return Object.entries(table).map(([name, [heading, kind, read]]) => ({
    name,
    level,
    heading,
    kind,
    read(row, lvm) {
      const subject = subjectOf(row, lvm);
      return subject && read(subject);
    },
  }));
}

const bit = (isSet: unknown, letter: string) => (isSet ? letter : '-');
export const pathOf = (device: BlockDevice | undefined): string => (device ? pvPath(device) : '[unknown]');
/** For what only kinds of LVs have that aren't made here. */
const nothing = () => undefined;

const groupFields = fieldsOf('vg', ({ group }) => group, {
  vg_name: ['VG', 'text', ({ vg }) => vg.name],
  vg_uuid: ['VG UUID', 'text', ({ vg }) => vg.uuid],
  vg_fmt: ['Fmt', 'text', () => 'lvm2'],
  vg_attr: [
    'Attr',
    'text',
    (group) => `wz${bit(group.vg.exported, 'x')}${bit(missingPvs(group).length, 'p')}n${bit(group.vg.cluster, 's')}`,
  ],
  vg_exported: ['Exported  ', { word: 'exported' }, ({ vg }) => vg.exported],
  vg_autoactivation: ['AutoAct', { word: 'enabled' }, ({ vg }) => vg.autoactivation],
  vg_partial: ['Partial   ', { word: 'partial' }, (group) => missingPvs(group).length > 0],
  vg_shared: ['Shared ', { word: 'shared' }, ({ vg }) => vg.cluster !== ''],
  vg_clustered: ['Clustered ', { word: 'clustered' }, () => false],
  vg_size: ['VSize', 'size', ({ vg }) => extentsIn(vg.pvs) * vg.extentSize],
  vg_free: ['VFree', 'size', ({ vg }) => freeExtents(vg) * vg.extentSize],
  vg_sysid: ['SYS ID', 'text', ({ vg }) => vg.systemId],
  vg_systemid: ['System ID', 'text', ({ vg }) => vg.systemId],
  vg_lock_type: ['LockType', 'text', ({ vg }) => vg.cluster && 'dlm'],
  vg_lock_args: ['VLockArgs', 'text', ({ vg }) => vg.cluster && `1.0.0:${vg.cluster}`],
  vg_extent_size: ['Ext', 'size', ({ vg }) => vg.extentSize],
  vg_extent_count: ['#Ext', 'number', ({ vg }) => extentsIn(vg.pvs)],
  vg_free_count: ['Free', 'number', ({ vg }) => freeExtents(vg)],
  pv_count: ['#PV', 'number', ({ vg }) => vg.pvs.length],
  vg_missing_pv_count: ['#PV Missing', 'number', (group) => missingPvs(group).length],
  lv_count: ['#LV', 'number', ({ vg }) => vg.lvs.length],
  snap_count: ['#SN', 'number', ({ vg }) => vg.lvs.filter(({ origin }) => origin).length],
  vg_seqno: ['Seq', 'number', ({ vg }) => vg.seqno],
  vg_tags: ['VG Tags', 'list', ({ vg }) => vg.tags],
  vg_profile: ['VProfile', 'text', nothing],
  vg_mda_count: ['#VMda', 'number', ({ devices }) => devices.size],
});

/** An LV with what this machine's kernel has of it. */
export interface Volume {
  readonly lvm: Session;
  readonly group: Group;
  readonly vg: VolumeGroup;
  readonly lv: LogicalVolume;
  readonly device: BlockDevice | undefined;
  readonly origin: LogicalVolume | undefined;
  readonly open: boolean;
  /** Of an active snapshot. */
  readonly store: { readonly percent: number; readonly invalid: boolean } | undefined;
}

export function volumeOf(lvm: Session, group: Group, lv: LogicalVolume): Volume {
  const { vg } = group;
  const device = deviceOf(lvm.machine, vg, lv);
  const origin = volumeNamed(vg, lv.origin);
  const kept = origin && readContent(extentsPlace(lvm, group, lv), 'exceptions');
  const store = origin &&
    device && { percent: kept?.extents ? (100 * kept.used) / sizeOf(vg, lv) : 100, invalid: !kept?.extents };
  return { lvm, group, vg, lv, device, origin, store, open: isOpen(lvm.machine, vg, lv) };
}

/** For each copy of an active raid1 LV, whether the kernel has it in step. */
function copyStates({ lvm, vg, lv }: Volume): boolean[] | undefined {
  const { world, machine } = lvm;
  const device = deviceOf(machine, vg, lv, '-real') ?? deviceOf(machine, vg, lv);
  return device?.backing.driver === 'raid1' ? imageStates({ world, machine, device } as Place<'raid1'>) : undefined;
}

function health(volume: Volume): string {
  if (isPartial(volume.group, volume.lv)) return 'partial';
  return copyStates(volume)?.includes(false) ? 'refresh needed' : '';
}

function roleOf(volume: Volume): string {
  const { vg, lv } = volume;
  if (isSubVolume(lv)) {
    const [area] = lv.segments;
    return area?.isMetadata ? 'e' : copyStates({ ...volume, lv: lv.parent })?.[area?.image ?? 0] ? 'i' : 'I';
  }
  const snapshots = snapshotsOf(vg, lv);
  const role = lv.origin ? 's' : snapshots.length > 0 ? 'o' : bit(lv.images, 'r');
  return [lv, ...snapshots].some(({ merging }) => merging) ? role.toUpperCase() : role;
}

function attributes(volume: Volume): string {
  const { lvm, vg, lv, device, store, open } = volume;
  if (isMoveVolume(lv)) return progressOf(lvm, vg, lv.move) ? 'p-C-aom---' : 'p-C---m---';

  const role = roleOf(volume);
  return [
    role,
    lv.writable ? (device?.readOnly ? 'R' : 'w') : 'r',
    moveOf(vg, lv) ? 'I-' : 'i-',
    store?.invalid ? 'I' : bit(device, 'a'),
    bit(open, 'o'),
    lv.images || isSubVolume(lv) ? 'r' : bit(role !== '-', 's'),
    '-',
    health(volume).charAt(0) || '-',
    bit(lv.activationSkip, 'k'),
  ].join('');
}

/** The copies of a raid1 LV are synchronised at once. */
function syncPercent(volume: Volume): number | undefined {
  const { lvm, vg, lv } = volume;
  return isMoveVolume(lv) ? progressOf(lvm, vg, lv.move)?.percent : copyStates(volume) && 100;
}

const isExclusive = ({ lvm, vg, lv, device }: Volume) =>
  !!device &&
  !ownLocks(lvm.machine, lockspaceName(vg.name)).some(({ resource, mode }) => resource === lv.uuid && mode === 'sh');

const volumeFields = fieldsOf('lv', ({ group, lv }, lvm) => group && lv && volumeOf(lvm, group, lv), {
  lv_name: ['LV  ', 'text', ({ lv }) => (isSubVolume(lv) || isMoveVolume(lv) ? `[${lv.name}]` : lv.name)],
  lv_uuid: ['LV UUID', 'text', ({ lv }) => lv.uuid],
  lv_full_name: ['LV  ', 'text', ({ vg, lv }) => `${vg.name}/${lv.name}`],
  lv_path: ['Path', 'text', ({ vg, lv }) => `/dev/${vg.name}/${lv.name}`],
  lv_dm_path: ['DMPath', 'text', ({ vg, lv }) => `/dev/mapper/${mappingOf(vg.name, lv.name)}`],
  lv_attr: ['Attr', 'text', attributes],
  lv_layout: ['Layout    ', 'list', ({ lv }) => (lv.images ? ['raid', 'raid1'] : [typeOf(lv)])],
  lv_permissions: ['LPerms    ', 'text', ({ lv }) => (lv.writable ? 'writeable' : 'read-only')],
  lv_active: ['Active', 'text', ({ device }) => device && 'active'],
  lv_active_locally: ['ActLocal  ', { word: 'active locally' }, ({ device }) => !!device],
  lv_active_exclusively: ['ActExcl   ', { word: 'active exclusively' }, isExclusive],
  lv_device_open: ['DevOpen   ', { word: 'open' }, ({ open }) => open],
  lv_autoactivation: ['AutoAct', { word: 'enabled' }, ({ lv }) => lv.autoactivation],
  lv_skip_activation: ['SkipAct        ', { word: 'skip activation' }, ({ lv }) => lv.activationSkip],
  lv_health_status: ['Health         ', 'text', health],
  lv_major: ['Maj', 'number', () => -1],
  lv_minor: ['Min', 'number', () => -1],
  lv_kernel_major: ['KMaj', 'number', ({ device }) => device?.major ?? -1],
  lv_kernel_minor: ['KMin', 'number', ({ device }) => device?.minor ?? -1],
  lv_size: ['LSize', 'size', ({ vg, lv }) => sizeOf(vg, lv)],
  seg_count: ['#Seg', 'number', ({ lv }) => segmentsOf(lv).length],
  origin: ['Origin', 'text', ({ lv }) => lv.origin],
  origin_size: ['OSize', 'size', ({ vg, origin }) => origin && sizeOf(vg, origin)],
  data_percent: ['Data% ', 'percent', ({ store }) => store?.percent],
  snap_percent: ['Snap% ', 'percent', ({ store }) => store?.percent],
  lv_tags: ['LV Tags', 'list', ({ lv }) => lv.tags],
  lv_lockargs: ['LLockArgs', 'text', ({ vg }) => vg.cluster && 'dlm'],
  lv_time: ['CTime'.padEnd(26), 'text', ({ lvm, lv }) => dateText(lvm, lv.createdAt, '%Y-%m-%d %T %z')],
  lv_host: ['Host      ', 'text', ({ lv }) => lv.createdOn],
  pool_lv: ['Pool', 'text', nothing],
  metadata_percent: ['Meta% ', 'percent', nothing],
  move_pv: [
    'Move',
    'text',
    ({ group, lv }) => (isMoveVolume(lv) ? pathOf(group.devices.get(lv.move.source)) : undefined),
  ],
  mirror_log: ['Log', 'text', nothing],
  copy_percent: ['Cpy%Sync', 'percent', syncPercent],
  sync_percent: ['Cpy%Sync', 'percent', syncPercent],
  convert_lv: ['Convert', 'text', nothing],
  lv_profile: ['LProfile', 'text', nothing],
});

/** The segment of an LV that an area is in. */
export const segmentAt = (lv: LogicalVolume | undefined, area: Area): LogicalSegment =>
  (lv && segmentsOf(lv).find(({ areas }) => areas.includes(area))) ?? { start: 0, extents: area.extents, areas: [] };

/** What a segment lies on: PVs, or for raid1 the hidden LVs. */
function membersOf(group: Group, lv: LogicalVolume | undefined, { areas, extents }: LogicalSegment) {
  if (lv?.images) return imagesOf(lv).map(({ index }) => ({ name: `${lv.name}_rimage_${index}`, start: 0, extents }));
  return areas.map((area) => ({ ...area, name: pathOf(group.devices.get(area.pv)) }));
}

const segmentFields = fieldsOf(
  'seg',
  ({ group, lv, area }) => {
    if (!group || !area) return undefined;
    const segment = segmentAt(lv, area);
    return { ...segment, vg: group.vg, lv, members: membersOf(group, lv, segment) };
  },
  {
    segtype: ['Type', 'text', ({ lv }) => (lv ? typeOf(lv) : 'free')],
    stripes: ['#Str', 'number', ({ members }) => members.length],
    stripe_size: ['Stripe', 'size', ({ lv }) => lv?.striping?.size ?? 0],
    seg_start: ['Start', 'size', ({ vg, start }) => start * vg.extentSize],
    seg_start_pe: ['Start', 'number', ({ start }) => start],
    seg_size: ['SSize', 'size', ({ vg, extents }) => extents * vg.extentSize],
    seg_size_pe: ['SSize', 'number', ({ extents }) => extents],
    seg_pe_ranges: [
      'PE Ranges',
      'text',
      ({ members }) => members.map(({ name, start, extents }) => `${name}:${start}-${start + extents - 1}`).join(' '),
    ],
    devices: ['Devices', 'text', ({ members }) => members.map(({ name, start }) => `${name}(${start})`).join(',')],
  },
);

/** A PV of a group, a PV of none, or a device that is no PV. */
export function physicalOf({ group, pv, device, label }: Row) {
  const extentSize = group?.vg.extentSize ?? 0;
  const used = group && pv ? extentsIn(usedAreas(group.vg, pv)) : 0;
  const size = pv ? pv.extents * extentSize : (label?.size ?? 0);
  const uuid = pv?.uuid ?? label?.signature.uuid;
  return {
    vg: group?.vg,
    pv,
    device,
    uuid,
    size,
    used,
    free: size - used * extentSize,
    dataStart: (pv ?? label)?.dataStart ?? 0,
  };
}

const physicalFields = fieldsOf('pv', physicalOf, {
  pv_name: ['PV        ', 'text', ({ device }) => pathOf(device)],
  pv_uuid: ['PV UUID', 'text', ({ uuid }) => uuid],
  pv_fmt: ['Fmt', 'text', ({ uuid }) => uuid && 'lvm2'],
  pv_attr: [
    'Attr',
    'text',
    ({ vg, pv, device }) => bit(pv, pv?.allocatable ? 'a' : 'u') + bit(vg?.exported, 'x') + bit(!device, 'm'),
  ],
  pv_allocatable: ['Allocatable', { word: 'allocatable' }, ({ pv }) => !!pv?.allocatable],
  pv_missing: ['Missing   ', { word: 'missing' }, ({ device }) => !device],
  pv_in_use: ['PInUse', { word: 'used' }, ({ pv }) => !!pv],
  dev_size: ['DevSize', 'size', ({ device }) => device?.size ?? 0],
  pv_major: ['Maj', 'number', ({ device }) => device?.major ?? -1],
  pv_minor: ['Min', 'number', ({ device }) => device?.minor ?? -1],
  pe_start: ['1st PE ', 'size', ({ dataStart }) => dataStart],
  pv_size: ['PSize', 'size', ({ size }) => size],
  pv_free: ['PFree', 'size', ({ free }) => free],
  pv_used: ['Used', 'size', ({ size, free }) => size - free],
  pv_pe_count: ['PE ', 'number', ({ pv }) => pv?.extents ?? 0],
  pv_pe_alloc_count: ['Alloc', 'number', ({ used }) => used],
  pv_tags: ['PV Tags', 'list', ({ pv }) => pv?.tags],
});

const stretchFields = fieldsOf('pvseg', (row) => row, {
  pvseg_start: ['Start', 'number', ({ area }) => area?.start ?? 0],
  pvseg_size: ['SSize', 'number', ({ area }) => area?.extents ?? 0],
});

export const FIELDS: readonly Field[] = [
  ...volumeFields,
  ...physicalFields,
  ...groupFields,
  ...segmentFields,
  ...stretchFields,
];

const bare = (name: string) => name.toLowerCase().replaceAll('_', '');
/** Of two fields with one name, the first counts. */
const FIELD_BY_NAME = new Map(FIELDS.toReversed().map((field) => [bare(field.name), field]));

/** Case and underscores don't count, and the prefix of the report's own level may be left out. */
export function findField(typed: string, level: Level): Field | undefined {
  return FIELD_BY_NAME.get(bare(typed)) ?? FIELD_BY_NAME.get(bare(level + typed));
}
