import { segmentsOf, subVolumesOf } from '../../../../storage/lvm/layout';
import { freeAreas, type Group, usedAreas } from '../../../../storage/lvm/metadata';
import { moveVolumesOf } from '../../../../storage/lvm/move';
import type { Area, LogicalVolume, PhysicalVolume, PvLabel } from '../../../../world/lvm';
import type { BlockDevice } from '../../../../world/storage';

/** What a line of a report is about. */
export interface Row {
  readonly group?: Group;
  readonly lv?: LogicalVolume | undefined;
  readonly area?: Area;
  readonly pv?: PhysicalVolume;
  readonly device?: BlockDevice | undefined;
  /** Of a PV that is in no group. */
  readonly label?: PvLabel | undefined;
}

/** What there is a line for: `seg` is a segment of an LV, `pvseg` a used or free stretch of a PV. */
export type Level = 'vg' | 'lv' | 'seg' | 'pv' | 'pvseg';

/** The level on which fields of all these can stand in one line. */
export function commonLevel(levels: readonly Level[]): Level {
  const logical = levels.includes('seg') ? 'seg' : levels.includes('lv') ? 'lv' : undefined;
  if (levels.includes('pvseg')) return 'pvseg';
  if (levels.includes('pv')) return logical ? 'pvseg' : 'pv';
  return logical ?? 'vg';
}

/** The LVs that `--all` lists beside a visible one. */
export const hiddenVolumesOf = ({ group, lv }: Row): LogicalVolume[] =>
  group && lv ? [...subVolumesOf(lv), ...moveVolumesOf(group.vg, lv)] : [];

/** The lines of a finer level that belong to one. */
export function rowsOf(row: Row, level: Level): Row[] {
  const { group } = row;
  if (!group || level === 'vg') return [row];
  const { vg, devices } = group;
  if (level === 'lv' || level === 'seg')
    return (row.lv ? [row.lv] : vg.lvs).flatMap((lv) =>
      level === 'lv'
        ? [{ group, lv }]
        : segmentsOf(lv).flatMap(({ areas }) => areas.slice(0, 1).map((area) => ({ group, lv, area }))),
    );
  return (row.pv ? [row.pv] : vg.pvs).flatMap((pv): Row[] => {
    const whole = { group, pv, device: devices.get(pv.uuid) };
    if (level === 'pv') return [whole];
    return [...usedAreas(vg, pv), ...freeAreas(vg, pv)]
      .sort((a, b) => a.start - b.start)
      .map((area) => ({
        ...whole,
        area,
        lv: vg.lvs
          .flatMap((lv) => [...hiddenVolumesOf({ group, lv }), lv])
          .find(({ segments }) => segments.includes(area)),
      }))
      .filter(({ lv }) => !row.lv || lv === row.lv);
  });
}
