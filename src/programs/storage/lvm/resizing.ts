/** Gives an LV more extents or fewer, as its type requires. */
import { extentsIn, type Image, imagesOf, lengthOf, segmentsOf, setImages } from '../../../storage/lvm/layout';
import type { Area, LogicalVolume } from '../../../world/lvm';
import { allocate, truncated } from './allocation';
import { LvmError } from './session';

const unsuitable = ({ name }: LogicalVolume, missing: number) =>
  new LvmError(`Insufficient suitable allocatable extents for logical volume ${name}: ${missing} more required`);

const pvsOf = (areas: readonly Area[]) => new Set(areas.map(({ pv }) => pv));

/** Takes extents from the beginning of a free area. */
export function take(free: Area, extents: number): Area {
  const area = { ...free, extents };
  free.start += extents;
  free.extents -= extents;
  return area;
}

function growStripes(lv: LogicalVolume, stripes: number, extents: number, space: readonly Area[]): void {
  for (let left = extents / stripes; left > 0;) {
    const free = space
      .filter((area) => area.extents > 0)
      .toSorted((a, b) => Math.min(b.extents, left) - Math.min(a.extents, left));
    const chosen = free.filter(({ pv }, at) => free.findIndex((area) => area.pv === pv) === at).slice(0, stripes);
    if (chosen.length < stripes) throw unsuitable(lv, left * stripes);
    const length = Math.min(left, ...chosen.map((area) => area.extents));
    lv.segments.push(...chosen.map((area) => take(area, length)));
    left -= length;
  }
}

/** Brings each copy to a length, and gives it a superblock. No two copies share a PV, or one failure would take both. */
export function fillImages(
  lv: LogicalVolume,
  images: readonly Omit<Image, 'index'>[],
  length: number,
  space: readonly Area[],
): void {
  for (const image of images) {
    const taken = pvsOf(images.flatMap((other) => (other === image ? [] : [...other.data, ...other.metadata])));
    const usable = space.filter(({ pv }) => !taken.has(pv));
    const [needed, superblock] = [length - extentsIn(image.data), 1 - image.metadata.length];
    if (extentsIn(usable) < needed + superblock) throw unsuitable(lv, needed + superblock - extentsIn(usable));
    const on = (pvs: ReadonlySet<string>) => usable.filter(({ pv }) => pvs.has(pv));
    const homes = [pvsOf(image.data), ...[...pvsOf(usable)].map((pv) => new Set([pv]))].map(on);
    const home = homes.find((areas) => extentsIn(areas) >= needed + superblock) ?? usable;
    allocate(image.metadata, superblock, home);
    allocate(image.data, needed, home);
  }
  setImages(lv, images);
}

/** The most extents that an LV could gain from some free space. */
export function roomFor(lv: LogicalVolume, space: readonly Area[]): number {
  const width = lv.images ?? lv.striping?.stripes ?? 1;
  if (width === 1) return extentsIn(space);
  const free = [...pvsOf(space)].map((pv) => extentsIn(space.filter((area) => area.pv === pv)));
  const each = free.sort((a, b) => b - a)[width - 1] ?? 0;
  return lv.images ? Math.max(0, each - Number(lv.segments.length === 0)) : each * width;
}

/** `extents` is a multiple of the number of stripes. */
export function setLength(lv: LogicalVolume, extents: number, space: readonly Area[]): void {
  const gain = extents - lengthOf(lv);
  if (lv.images) {
    const images = imagesOf(lv).map(({ data, metadata }) => ({ data: truncated(data, extents), metadata }));
    fillImages(lv, images, extents, space);
  } else if (gain <= 0) {
    lv.segments = segmentsOf(lv).flatMap(({ start, extents: length, areas }) => {
      const kept = Math.min(length, extents - start) / areas.length;
      return kept > 0 ? areas.map((area) => ({ ...area, extents: kept })) : [];
    });
  } else if (lv.striping) growStripes(lv, lv.striping.stripes, gain, space);
  else allocate(lv.segments, gain, space);
}
