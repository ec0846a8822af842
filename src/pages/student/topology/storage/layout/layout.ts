/** Lays out the picture of storage: its machines side by side where their names are whole so, and otherwise as rows. */
import type { PublicView } from '../../../../../engine/view';
import { clamp, type Size } from '../../layout/geometry';
import type { Layout } from '../../layout/layout';
import type { Scene } from '../../scene/scene';
import { isStorageConcerned } from '../scene/rows';
import { type StorageOptions, type StorageScene, storageSceneOf } from '../scene/scene';
import { isLayerCut } from './label-room';
import { leastCardWidth } from './nodes';
import type { Pieces, StorageArrangement } from './parts';
import { arrangeRows } from './rows';
import { arrangeSideBySide } from './side-by-side';

const SCALE_MAX = 2;
/** The size from which the picture is enlarged. */
const FAIR = { width: 400, rowsWidth: 430, card: 130, gap: 20, height: 590 } as const;

const withoutContents = (storage: StorageScene): StorageScene => ({
  ...storage,
  arrays: storage.arrays.map((array) => ({
    ...array,
    disks: array.disks.map((disk) => ({ ...disk, areas: [], isUnnamed: false })),
  })),
});

export interface StoragePicture {
  readonly scene: Scene;
  readonly layout: Layout & { readonly storage: Pieces };
}

const scaleFor = ({ width, height }: Size, fairWidth: number): number =>
  clamp(Math.floor(10 * Math.min(width / fairWidth, height / FAIR.height)) / 10, 1, SCALE_MAX);

/** The contents of the disks give way first, then the middle of the stacks, the spare room, and what a table repeats. */
function formsOf(storage: StorageScene, { hasTable }: StorageOptions): StorageScene[] {
  const brief = withoutContents(storage);
  const short = { ...brief, isAbridged: true };
  const tight = { ...short, isTight: true };
  return [storage, brief, short, tight, ...(hasTable ? [{ ...tight, isNodesOnly: true }] : [])];
}

type Arrange = (form: StorageScene, room: Size) => StorageArrangement | undefined;

/** The first form that fits the height, or else the last. */
function fitted(forms: readonly StorageScene[], arrange: Arrange, size: Size, scale: number, keepsAll = false) {
  const room = { width: Math.floor(size.width / scale), height: Math.floor(size.height / scale) };
  let layout: StoragePicture['layout'] | undefined;

  for (const form of forms) {
    const arrangement = arrange(form, room);
    if (!arrangement) continue;

    layout = { ...arrangement, scale, margin: 0, fits: arrangement.height <= room.height };
    if (layout.fits || keepsAll) break;
  }
  return layout;
}

function asRows(view: PublicView, storage: StorageScene, size: Size, options: StorageOptions) {
  // The copies of a mirror are compared side by side, which the ordinary picture does at any width.
  if (storage.scene.stores.some(({ kind }) => kind === 'copy')) return undefined;

  const rows = { ...storage, isRows: true };
  const arrange: Arrange = (form, room) => arrangeRows(view, form, room);
  const scale = scaleFor(size, FAIR.rowsWidth);
  const isSelected = options.keepsAll || options.selectedDisk !== undefined;
  const isOpen = isSelected || storage.isClosed || isStorageConcerned(view, storage);
  const summary = { ...rows, isSummary: true };
  const closed = [summary, withoutContents(summary)];

  const wanted =
    (isOpen ? undefined : fitted(closed, arrange, size, scale)) ??
    fitted([rows, ...formsOf({ ...rows, isSparse: true }, options)], arrange, size, scale, options.keepsAll);
  if (wanted?.fits || isSelected) return wanted;

  // What runs where must be in sight, so the stacks close, and at last the disks go.
  const bare = { ...summary, arrays: [], connections: [], isNodesOnly: true };
  const troubled = closed.map((form) => ({ ...form, keepsTrouble: true, isAbridged: true }));
  return fitted([...(isOpen && !storage.isClosed ? [...troubled, ...closed] : []), bare], arrange, size, scale);
}

/** Undefined where the ordinary picture is to be drawn instead, as in a low box that can't be scrolled. */
export function layOutStorage(
  view: PublicView,
  ordinary: Scene,
  size: Size,
  options: StorageOptions = {},
): StoragePicture | undefined {
  const storage = storageSceneOf(view, ordinary, options);
  if (!storage) return undefined;

  // A figure has no height for rows, and a table has the whole names.
  const keepsNames = !options.isFigure && !options.hasTable;
  const leastCard = keepsNames ? leastCardWidth(view, storage) : 0;
  const scale = scaleFor(size, Math.max(FAIR.width, Math.max(FAIR.card, leastCard + FAIR.gap) * storage.nodes.length));
  const arrange: Arrange = (form, room) => arrangeSideBySide(view, form, room, leastCard);
  const sideBySide = fitted(formsOf(storage, options), arrange, size, scale, options.keepsAll);

  const isCut = keepsNames && (sideBySide?.storage.parts.some(isLayerCut) ?? true);
  const layout = isCut ? asRows(view, storage, size, options) : sideBySide;
  const isShown = layout && (layout.fits || options.keepsAll || options.mayScroll);
  return isShown ? { scene: storage.scene, layout } : undefined;
}
