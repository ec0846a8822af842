import { extentsIn, imagesOf, lengthOf, segmentsOf, typeOf } from '../../../../storage/lvm/layout';
import { isOpen } from '../../../../storage/lvm/mapper';
import { freeExtents, type Group, sizeOf, snapshotsOf } from '../../../../storage/lvm/metadata';
import { CHUNK } from '../../../../storage/lvm/snapshot';
import type { Area, LogicalVolume } from '../../../../world/lvm';
import { labels } from '../../../kit/labels';
import { UsageError } from '../../../kit/options';
import type { Command } from '../command';
import { dateText } from '../dates';
import type { Session } from '../session';
import { SECTOR, sizeText } from '../sizes';
import { REPORT, report, type Subject, subjectRows, unitsOf } from './columns';
import { pathOf, physicalOf, segmentAt, volumeOf } from './fields';
import { type Row, rowsOf } from './rows';

const size = (lvm: Session, bytes: number) => sizeText(bytes, unitsOf(lvm));
const span = (start: number, extents: number) => `${start} to ${start + extents - 1}`;

function block(lvm: Session, width: number, facts: Record<string, string | number | undefined>): void {
  const text = labels(
    Object.entries(facts).map(([label, value]) => [label, value?.toString()]),
    { width, between: ' ' },
  );
  lvm.print(...`${text} `.split('\n'));
}

function showPhysical(lvm: Session, row: Row): void {
  const { vg, pv, device, uuid, used, free, size: usable } = physicalOf(row);
  if (!pv) lvm.print(`"${pathOf(device)}" is a new physical volume of "${size(lvm, usable)}"`);
  lvm.print(`--- ${pv ? '' : 'NEW '}Physical volume ---`);
  block(lvm, 21, {
    'PV Name': pathOf(device),
    'VG Name': `${vg?.name ?? ''}${vg?.exported ? ' (exported)' : ''}`,
    'PV Size': pv ? `${size(lvm, pv.size)} / not usable ${size(lvm, pv.size - usable)}` : size(lvm, usable),
    Allocatable: pv?.allocatable ? `yes ${free === 0 ? '(but full)' : ''}` : 'NO',
    'PE Size': size(lvm, vg?.extentSize ?? 0),
    'Total PE': pv?.extents ?? 0,
    'Free PE': (pv?.extents ?? 0) - used,
    'Allocated PE': used,
    'PV UUID': uuid,
  });
  if (!vg || !lvm.given.has('maps')) return;
  lvm.print('--- Physical Segments ---');
  for (const { area, lv } of rowsOf(row, 'pvseg')) {
    if (!area) continue;
    lvm.print(`Physical extent ${span(area.start, area.extents)}:`);
    if (lv)
      lvm.print(
        `  Logical volume\t/dev/${vg.name}/${lv.name}`,
        `  Logical extents\t${span(segmentAt(lv, area).start, segmentAt(lv, area).extents)}`,
      );
    else lvm.print('  FREE');
  }
  lvm.print(' ');
}

function showVolume(lvm: Session, group: Group, lv: LogicalVolume): void {
  const { vg, device, origin, open, store } = volumeOf(lvm, group, lv);
  const state = (snapshot: LogicalVolume) =>
    volumeOf(lvm, group, snapshot).store?.invalid === false ? 'active' : 'INACTIVE';
  const snapshots = snapshotsOf(vg, lv).map((each) => `\n${' '.repeat(23)}${each.name} [${state(each)}]`);
  const source = snapshots.length > 0 ? `source of${snapshots.join('')}` : undefined;
  const shown = origin ?? lv;
  lvm.print('--- Logical volume ---');
  block(lvm, 22, {
    'LV Path': `/dev/${vg.name}/${lv.name}`,
    'LV Name': lv.name,
    'VG Name': vg.name,
    'LV UUID': lv.uuid,
    'LV Write Access': lv.writable ? 'read/write' : 'read only',
    'LV Creation host, time': `${lv.createdOn}, ${dateText(lvm, lv.createdAt, '%Y-%m-%d %T %z')}`,
    'LV snapshot status': origin ? `${state(lv)} destination for ${origin.name}` : source,
    'LV Status': device ? 'available' : 'NOT available',
    '# open': device && Number(open),
    'LV Size': size(lvm, sizeOf(vg, shown)),
    'Current LE': lengthOf(shown),
    ...(origin && {
      'COW-table size': size(lvm, sizeOf(vg, lv)),
      'COW-table LE': extentsIn(lv.segments),
      'Allocated to snapshot': store && `${store.percent.toFixed(2)}%`,
      'Snapshot chunk size': size(lvm, CHUNK),
    }),
    'Mirrored volumes': lv.images,
    Segments: segmentsOf(lv).length,
    Allocation: 'inherit',
    'Read ahead sectors': 'auto',
    '- currently set to': device && Math.max(256, (2 * (device.optimalIo ?? 0)) / SECTOR),
    'Block device': device && `${device.major}:${device.minor}`,
  });
  if (!lvm.given.has('maps')) return;
  lvm.print('--- Segments ---');
  for (const { start, extents, areas } of segmentsOf(lv)) {
    const physical = ({ pv, start: first, extents: count }: Area) => [
      `  Physical volume\t${pathOf(group.devices.get(pv))}`,
      `  Physical extents\t${span(first, count)}`,
    ];
    lvm.print(`Logical extents ${span(start, extents)}:`, `  Type\t\t${typeOf(lv)}`);
    for (const { index } of imagesOf(lv))
      lvm.print(
        `  Raid Data LV ${index}`,
        `    Logical volume\t${lv.name}_rimage_${index}`,
        `    Logical extents\t${span(0, extents)}`,
      );
    if (lv.striping) {
      lvm.print(`  Stripes\t\t${areas.length}`, `  Stripe size\t\t${size(lvm, lv.striping.size)}`);
      for (const [at, area] of areas.entries())
        lvm.print(`  Stripe ${at}:`, ...physical(area).map((line) => `  ${line}`));
    } else if (!lv.images) lvm.print(...areas.flatMap(physical));
    lvm.print(' ');
  }
  lvm.print(' ');
}

function showGroup(lvm: Session, group: Group): void {
  const { vg, devices } = group;
  const [total, free] = [extentsIn(vg.pvs), freeExtents(vg)];
  const bytes = (extents: number) => size(lvm, extents * vg.extentSize);
  if (lvm.given.has('short')) {
    lvm.print(`"${vg.name}" ${bytes(total).padEnd(9)} [${bytes(total - free).padEnd(9)} used / ${bytes(free)} free]`);
    return;
  }
  lvm.print('--- Volume group ---');
  block(lvm, 21, {
    'VG Name': vg.name,
    'System ID': vg.systemId,
    Format: 'lvm2',
    'Metadata Areas': devices.size,
    'Metadata Sequence No': vg.seqno,
    'VG Access': 'read/write',
    'VG Status': `${vg.exported ? 'exported/' : ''}resizable`,
    'MAX LV': 0,
    'Cur LV': vg.lvs.length,
    'Open LV': vg.lvs.filter((lv) => isOpen(lvm.machine, vg, lv)).length,
    'Max PV': 0,
    'Cur PV': vg.pvs.length,
    'Act PV': devices.size,
    'VG Size': bytes(total),
    'PE Size': bytes(1),
    'Total PE': total,
    'Alloc PE / Size': `${total - free} / ${bytes(total - free)}`,
    'Free  PE / Size': `${free} / ${bytes(free)}`,
    'VG UUID': vg.uuid,
  });
  if (!lvm.given.has('verbose')) return;
  for (const lv of vg.lvs) showVolume(lvm, group, lv);
  lvm.print('--- Physical volumes ---');
  for (const pv of vg.pvs) {
    block(lvm, 21, {
      'PV Name': `${pathOf(devices.get(pv.uuid))}     `,
      'PV UUID': pv.uuid,
      'PV Status': `${pv.allocatable ? '' : 'NOT '}allocatable`,
      'Total PE / Free PE': `${pv.extents} / ${pv.extents - physicalOf({ group, pv }).used}`,
    });
  }
}

const FOR_COLUMNS = [
  'options',
  'sort',
  'separator',
  'aligned',
  'binary',
  'noheadings',
  'nameprefixes',
  'unquoted',
  'rows',
  'nosuffix',
  'reportformat',
];
export const MAPS = '-m, --maps  which extents lie where';

export const display = (subject: Subject, summary: string, operands: string, option: string): Command => ({
  summary,
  synopsis: [`[ ${operands}|Tag ... ]`],
  options: [option, `-C, --columns  as ${subject}s`, ...REPORT],
  async run(lvm) {
    if (lvm.given.has('columns')) return report(lvm, subject);
    if (FOR_COLUMNS.some(lvm.given.has)) throw new UsageError('Incompatible options selected.');
    for (const row of await subjectRows(lvm, subject)) {
      if (subject === 'pv' || !row.group) showPhysical(lvm, row);
      else if (row.lv) showVolume(lvm, row.group, row.lv);
      else showGroup(lvm, row.group);
    }
  },
});
