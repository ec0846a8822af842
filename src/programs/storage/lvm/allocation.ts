/** How many extents a command asks for, and where they are taken from. */
import { notSimulated } from '../../../kernel/support';
import { extentsIn, lengthOf } from '../../../storage/lvm/layout';
import { freeAreas, freeExtents, type Group, volumeNamed } from '../../../storage/lvm/metadata';
import type { Area, LogicalVolume, PhysicalVolume, VolumeGroup } from '../../../world/lvm';
import { UsageError } from '../../kit/options';
import { type ExtentRange, parseRanges, partsIn, splitPvOperand } from './extent-ranges';
import { LvmError, type Session } from './session';
import { readSize } from './sizes';

export function memberAt(lvm: Session, { vg }: Group, path: string): PhysicalVolume | undefined {
  const uuid = lvm.deviceAt(path)?.label?.signature.uuid;
  return vg.pvs.find((pv) => pv.uuid === uuid);
}

export function requireRangesOn(pv: PhysicalVolume, ranges: readonly ExtentRange[]): void {
  const fits = ({ start, end }: ExtentRange) =>
    end === Infinity ? start < pv.extents : start < end && end <= pv.extents;
  if (!ranges.every(fits)) throw new LvmError(notSimulated('A range of extents that is empty or exceeds its PV'));
}

/** The ranges that the operands name, by PV. */
export function namedRanges(
  lvm: Session,
  group: Group,
  operands: readonly string[],
): Map<PhysicalVolume, ExtentRange[]> {
  const { vg } = group;
  const named = new Map<PhysicalVolume, ExtentRange[]>();
  for (const operand of operands) {
    const { path, suffixes } = splitPvOperand(operand);
    const pv = memberAt(lvm, group, path);
    if (!pv) throw new LvmError(`Physical Volume "${path}" not found in Volume Group "${vg.name}".`);

    const ranges = parseRanges(suffixes);
    requireRangesOn(pv, ranges);
    named.set(pv, [...(named.get(pv) ?? []), ...ranges]);
  }

  return named;
}

/** The free areas of the PVs or ranges that are named, or of all; on each PV the largest first. */
export function spaceOn(lvm: Session, group: Group, operands: readonly string[]): Area[] {
  const { vg, devices } = group;
  const named = namedRanges(lvm, group, operands);

  return (named.size > 0 ? [...named.keys()] : vg.pvs)
    .filter(({ allocatable, uuid }) => allocatable && devices.has(uuid))
    .flatMap((pv) => {
      const ranges = named.get(pv);
      const areas = freeAreas(vg, pv).flatMap((area) => (ranges ? partsIn(area, ranges) : area));
      return areas.sort((a, b) => b.extents - a.extents);
    });
}

export interface Amount {
  readonly sign: '' | '+' | '-';
  readonly extents: number;
  readonly isRounded: boolean;
  /** A percentage is an upper limit: less will do. */
  readonly isShare: boolean;
}

/** What `--size` or `--extents` says; with neither, all of the space. */
export function amountOf({ given }: Session, vg: VolumeGroup, lv: LogicalVolume, space: readonly Area[]): Amount {
  const text = given.value('size') ?? given.value('extents') ?? '+100%PVS';
  const sign = text.startsWith('+') ? '+' : text.startsWith('-') ? '-' : '';
  if (given.has('size')) {
    const exact = (readSize(text) ?? 0) / vg.extentSize;
    return {
      sign,
      extents: sign === '-' ? Math.floor(exact) : Math.ceil(exact),
      isRounded: !Number.isInteger(exact),
      isShare: false,
    };
  }
  const [count, of] = text.slice(sign.length).toUpperCase().split('%');
  if (of === undefined) return { sign, extents: Number(count), isRounded: false, isShare: false };
  const origin = volumeNamed(vg, lv.origin);
  const wholes = {
    V: extentsIn(vg.pvs),
    F: freeExtents(vg),
    P: extentsIn(space),
    L: lengthOf(lv),
    O: origin && lengthOf(origin),
  };
  const whole = wholes[of.charAt(0) as keyof typeof wholes];
  if (whole === undefined) throw new UsageError('Specified LV does not have an origin LV.');
  const round = sign === '+' ? Math.ceil : Math.floor;
  return { sign, extents: round((whole * Number(count)) / 100), isRounded: false, isShare: true };
}

/** Adds an area to segments, as part of the last one where it follows that. */
export function append(segments: Area[], area: Area): void {
  const last = segments.at(-1);
  if (last?.pv === area.pv && last.start + last.extents === area.start) last.extents += area.extents;
  else segments.push({ ...area });
}

/** Moves extents from free areas to the end of segments: right behind the last one, else on its PV, else in one piece where possible. */
export function allocate(segments: Area[], wanted: number, space: readonly Area[]): void {
  if (extentsIn(space) < wanted)
    throw new LvmError(`Insufficient free space: ${wanted} extents needed, but only ${extentsIn(space)} available`);
  for (let left = wanted; left > 0;) {
    const last = segments.at(-1);
    const free = space.filter(({ extents }) => extents > 0);
    const near = free.filter(({ pv }) => pv === last?.pv);
    const area =
      near.find(({ start }) => last && start === last.start + last.extents) ??
      near[0] ??
      free.find(({ extents }) => extents >= left) ??
      free.reduce((largest, each) => (each.extents > largest.extents ? each : largest));
    const extents = Math.min(left, area.extents);
    append(segments, { ...area, extents });
    area.start += extents;
    area.extents -= extents;
    left -= extents;
  }
}

/** The first so many extents of segments. */
export function truncated(segments: readonly Area[], extents: number): Area[] {
  return segments
    .map((area, at) => ({ ...area, extents: Math.min(area.extents, extents - extentsIn(segments.slice(0, at))) }))
    .filter((area) => area.extents > 0);
}
