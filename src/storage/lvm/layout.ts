/** How an LV's extents are laid out on its PVs: linear, striped or mirrored (raid1). */
import type { Area, LogicalVolume } from '../../world/lvm';

export const extentsIn = (parts: readonly { extents: number }[]): number =>
  parts.reduce((sum, { extents }) => sum + extents, 0);

export const typeOf = ({ images, striping }: LogicalVolume): 'raid1' | 'striped' | 'linear' =>
  images ? 'raid1' : striping ? 'striped' : 'linear';

export interface Image {
  readonly index: number;
  readonly data: Area[];
  readonly metadata: Area[];
}

/** Returns the images of a raid1 LV; none for other LV types. */
export function imagesOf({ images = 0, segments }: LogicalVolume): Image[] {
  return Array.from({ length: images }, (_, index) => {
    const own = segments.filter(({ image }) => image === index);
    return { index, data: own.filter((area) => !area.isMetadata), metadata: own.filter((area) => area.isMetadata) };
  });
}

/** Makes an LV a raid1 with the given images, which are numbered in order. */
export function setImages(
  lv: Pick<LogicalVolume, 'segments' | 'images'>,
  images: readonly Omit<Image, 'index'>[],
): void {
  lv.images = images.length;
  lv.segments = images.flatMap(({ data, metadata }, image) => [
    ...data.map((area) => ({ ...area, image })),
    ...metadata.map((area) => ({ ...area, image, isMetadata: true as const })),
  ]);
}

/** An LV's size in extents. */
export const lengthOf = (lv: LogicalVolume): number =>
  lv.images ? Math.max(...imagesOf(lv).map(({ data }) => extentsIn(data))) : extentsIn(lv.segments);

/** A range of an LV's logical extents, and the PV areas that store it. */
export interface LogicalSegment {
  readonly start: number;
  readonly extents: number;
  readonly areas: readonly Area[];
}

export function segmentsOf(lv: LogicalVolume): LogicalSegment[] {
  if (lv.images) return [{ start: 0, extents: lengthOf(lv), areas: lv.segments }];
  const width = lv.striping?.stripes ?? 1;
  return Array.from({ length: lv.segments.length / width }, (_, at) => {
    const areas = lv.segments.slice(at * width, (at + 1) * width);
    return { start: extentsIn(lv.segments.slice(0, at * width)), extents: extentsIn(areas), areas };
  });
}

/** A hidden LV that holds the data (rimage) or the metadata (rmeta) of one raid1 image. */
export interface SubVolume extends LogicalVolume {
  readonly parent: LogicalVolume;
  readonly suffix: `_r${'image' | 'meta'}_${number}`;
}

export const isSubVolume = (lv: LogicalVolume): lv is SubVolume => 'parent' in lv;

export function subVolumesOf(parent: LogicalVolume): SubVolume[] {
  const { images: _, ...common } = parent;
  const part = (suffix: SubVolume['suffix'], segments: Area[]) =>
    segments.length === 0
      ? []
      : { ...common, name: parent.name + suffix, uuid: parent.uuid + suffix, tags: [], segments, parent, suffix };
  return imagesOf(parent).flatMap(({ index, data, metadata }) =>
    [part(`_rmeta_${index}`, metadata), part(`_rimage_${index}`, data)].flat(),
  );
}
