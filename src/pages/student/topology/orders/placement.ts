/** Decides which tiles lie on a disk, and where those lie that no disk has. */
import { groupBy } from '../../../../kernel/group';
import type { Box } from '../layout/geometry';
import type { Batch } from './rows';

interface Disk {
  readonly machine: string;
  readonly box: Box;
}

/** A file that has been written over is drawn once, as its only user reads it, while the disk still has the old text. */
export function withoutOverwritten(batches: readonly Batch[]): readonly Batch[] {
  const [cache, rival] = batches.filter(({ kind }) => kind === 'cached');
  if (!cache || rival) return batches;

  const numbers = new Set(cache.orders.map(({ number }) => number));
  return batches.map((batch) => ({
    ...batch,
    orders: batch.orders.filter(({ number }) => batch === cache || number === null || !numbers.has(number)),
  }));
}

function lastDiskOf({ orders }: Batch, disks: readonly Disk[]): Disk | undefined {
  return disks.find(({ machine }) => orders.every(({ loss }) => loss?.machine === machine));
}

/** Lost orders lie below the disk that last had them. If that is unknown for some, all share the whole floor. */
export function placeOnFloor(batches: readonly Batch[], disks: readonly Disk[], floor: Box) {
  const areTraced = batches.every((batch) => lastDiskOf(batch, disks));
  const groups = groupBy(batches, (batch) => (areTraced && lastDiskOf(batch, disks)?.box) || floor);

  return [...groups].flatMap(([above, group]) => {
    const width = above.width / group.length;
    return group.map((batch, at) => ({ batch, box: { ...floor, left: above.left + at * width, width } }));
  });
}
