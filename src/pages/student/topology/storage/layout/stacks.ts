/** Places a machine's layers, and its locks, inside its card. */
import type { LockView, StackLayer } from '../../../../../views/storage/storage-view';
import { type Box, bottomOf, centreOf, middleOf, rightOf, sum } from '../../layout/geometry';
import { partId } from '../facts/ids';
import { widthFor } from './label-room';
import { boxAround, type Part } from './parts';

const GAP = 3;
/** The device of a folded disk. */
const STUB = 9;
/** All of them together leave the rest of a row to the open disks' names. */
const STUBS_SHARE = 0.3;
export const PADLOCK = { small: 18, large: 28 } as const;

/** A longer name gets more of the width. */
const nameWeight = ({ name }: StackLayer): number => widthFor('layer', name);

function cellOf(layer: StackLayer, box: Box, isStub = false): Part {
  return { kind: 'layer', id: layer.id, layer, box, isStub };
}

/** Side by side. */
export function placeRow(layers: readonly StackLayer[], box: Box, isStub = (_: StackLayer) => false): Part[] {
  const stubs = layers.filter(isStub).length;
  const gap = Math.min(GAP, box.width / layers.length / 4, (STUBS_SHARE * box.width) / (2 * stubs));
  const stub = Math.min(STUB, box.width / layers.length - gap, (STUBS_SHARE * box.width) / Math.max(1, stubs) - gap);
  const weightOf = (layer: StackLayer) => (isStub(layer) ? 0 : nameWeight(layer));
  const unit = (box.width - stubs * stub - gap * (layers.length - 1)) / Math.max(1, sum(layers.map(weightOf)));

  let left = box.left;
  return layers.map((layer) => {
    const width = isStub(layer) ? stub : unit * weightOf(layer);
    const cell = { ...box, left, width };
    left += width + gap;
    return cellOf(layer, cell, isStub(layer));
  });
}

/** Each layer stays above the cells that it rests on, and shares them with the others that do. */
function placeAbove(layers: readonly StackLayer[], line: Box, cells: readonly Part[]): Part[] {
  const spans = layers
    .map((layer) => {
      const bases = cells.flatMap(({ id, box }) => (layer.below.includes(id) ? box : []));
      const start = Math.min(...bases.map(({ left }) => left));
      return { layer, start, end: Math.max(...bases.map(rightOf)) + GAP };
    })
    .sort((a, b) => a.end - b.end || a.start - b.start);

  let taken = line.left;
  return spans.map(({ layer, start }, at) => {
    const left = Math.max(taken, start);

    // It leaves each later layer a fair share of the way to the end of that one's span.
    const limits = spans.slice(at).map((later, index) => {
      const weights = spans.slice(at, at + index + 1).map((each) => nameWeight(each.layer));
      return Math.max(later.start, left + ((later.end - left) * nameWeight(layer)) / sum(weights));
    });
    taken = Math.min(...limits);

    const pitch = taken - left;
    return cellOf(layer, { ...line, left, width: pitch - Math.min(GAP, pitch / 4) });
  });
}

export function placeStack(
  rows: readonly (readonly StackLayer[])[],
  area: Box,
  pitch: number,
  isStub: (layer: StackLayer) => boolean,
): Part[] {
  const cells: Part[] = [];
  const isSupported = ({ below }: StackLayer) => cells.some(({ id }) => below.includes(id));

  for (const [level, row] of rows.entries()) {
    const line = { ...area, top: bottomOf(area) - (level + 1) * pitch + GAP, height: pitch - GAP };
    cells.push(...(row.every(isSupported) ? placeAbove(row, line, cells) : placeRow(row, line, isStub)));
  }
  return cells;
}

function lockOn(locks: readonly LockView[], box: Box): Part[] {
  const lock = locks.find(({ file }) => file === undefined) ?? locks[0];
  return lock ? [{ kind: 'lock', id: partId.lock(lock), lock, box }] : [];
}

/** Adds a padlock beside each mount on which the machine holds locks, or a large one if it has failed with them. */
export function withLocks(cells: readonly Part[], locks: readonly LockView[], area: Box): Part[] {
  if (cells.length === 0)
    return lockOn(locks, boxAround([centreOf(area), bottomOf(area) - PADLOCK.large / 2], PADLOCK.large));

  return cells.flatMap((cell) => {
    const volume = cell.kind === 'layer' && cell.layer.kind === 'mount' && cell.layer.region;
    const own = locks.filter((lock) => lock.volume === volume);
    const size = Math.min(PADLOCK.small, cell.box.width / 2);
    if (own.length === 0) return cell;

    const padlock = boxAround([rightOf(cell.box) - size / 2 + 1, middleOf(cell.box)], size);
    return [{ ...cell, box: { ...cell.box, width: cell.box.width - size } }, ...lockOn(own, padlock)];
  });
}
