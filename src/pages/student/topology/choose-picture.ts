/** Chooses between the ordinary picture and that of the storage, and lays it out. */
import type { PublicView } from '../../../engine/view';
import { bottomOf, type Size } from './layout/geometry';
import { type Layout, layOut } from './layout/layout';
import { type Scene, type SceneOptions, sceneOf } from './scene/scene';
import type { layOutStorage } from './storage/layout/layout';
import type { Pieces } from './storage/layout/parts';
import type { StorageOptions } from './storage/scene/scene';

export interface ChosenPicture {
  readonly scene: Scene;
  readonly layout: Layout;
  /** Only the picture of storage has them. */
  readonly pieces?: Pieces;
}

export interface PictureRoom extends Size {
  /** `height` is the steady one, which can be less. */
  readonly boxHeight: number;
}

export const isInSight = (layout: Layout, boxHeight: number): boolean =>
  layout.fits || layout.height * layout.scale <= boxHeight;

/** `storage` is given where the view is about storage, since its code is downloaded only then. */
export function choosePicture(
  view: PublicView,
  room: PictureRoom,
  options: SceneOptions,
  storage?: StorageOptions & { readonly layOut: typeof layOutStorage },
): ChosenPicture {
  const scene = sceneOf(view, options);
  const stacked = storage?.layOut(view, scene, room, storage);
  const picture = stacked && { ...stacked, pieces: stacked.layout.storage };
  if (picture && (storage?.keepsAll || isInSight(picture.layout, room.boxHeight))) return picture;

  // Rows tell what runs where before their disks have to be scrolled.
  const rows = picture?.layout.units.filter(({ row }) => row) ?? [];
  const rowsEnd = Math.max(...rows.map(({ box }) => bottomOf(box)));
  if (picture && rows.length > 0 && rowsEnd * picture.layout.scale <= room.boxHeight) return picture;

  // Otherwise the storage is scrolled only for a selected part, or where the ordinary picture would be too.
  const layout = layOut(view, scene, room);
  return picture && !layout.fits ? picture : { scene, layout };
}
