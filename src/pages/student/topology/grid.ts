import type { MachineView } from '../../../engine/views/view';
import type { Partition } from '../../shared/state/cluster';

export interface Cell {
  readonly machine: MachineView;
  readonly partition: Partition | null;
}

const MIN_CARD_WIDTH = 108;
/** Horizontal margin of a card, which holds the partition outline and the gap between partitions. */
export const CARD_MARGIN = 9;

/**
 * Arranges machines in rows of similar length. Rows alternate direction, so consecutive machines are always adjacent
 * and every partition forms one connected area.
 */
export function arrangeGrid(
  partitions: readonly Partition[],
  nonMembers: readonly MachineView[],
  width: number,
): Cell[][] {
  const count = partitions.reduce((sum, { members }) => sum + members.length, nonMembers.length);
  const maxColumns = Math.max(1, Math.floor(width / (MIN_CARD_WIDTH + 2 * CARD_MARGIN)));
  const columns = Math.min(maxColumns, count <= 4 ? 2 : Math.max(3, Math.ceil(Math.sqrt(count))));
  const natural = inRows(naturalOrder(partitions, nonMembers), columns);
  // Keep machines in their usual positions during a split, unless that would break a partition apart.
  return partitions.every((partition) => isContiguous(natural, partition))
    ? natural
    : inRows(byPartition(partitions, nonMembers), columns);
}

function inRows(cells: readonly Cell[], columns: number): Cell[][] {
  const count = Math.ceil(cells.length / columns);
  const rows: Cell[][] = [];
  let from = 0;
  for (let row = 0; row < count; row++) {
    const size = Math.ceil((cells.length - from) / (count - row));
    const own = cells.slice(from, from + size);
    rows.push(row % 2 === 0 ? own : own.reverse());
    from += size;
  }
  return rows;
}

/** Whether a partition's cells form one connected area. */
function isContiguous(rows: readonly (readonly Cell[])[], partition: Partition): boolean {
  const spans = rows.flatMap((row, at) => {
    const mine = row.flatMap((cell, column) => (cell.partition === partition ? column : []));
    const [first, last] = [mine[0], mine.at(-1)];
    if (first === undefined || last === undefined) return [];
    return [{ at, from: first / row.length, to: (last + 1) / row.length, isWhole: last - first + 1 === mine.length }];
  });
  return spans.every((span, index) => {
    const above = spans[index - 1];
    const touches = !above || (above.at === span.at - 1 && above.from < span.to && span.from < above.to);
    return span.isWhole && touches;
  });
}

function naturalOrder(partitions: readonly Partition[], nonMembers: readonly MachineView[]): Cell[] {
  const members = partitions.flatMap((partition) => partition.members.map((machine) => ({ machine, partition })));
  return [...members.sort(byName), ...withoutPartition(nonMembers)];
}

function byPartition(partitions: readonly Partition[], nonMembers: readonly MachineView[]): Cell[] {
  const groups = partitions.map((partition) =>
    partition.members.map((machine) => ({ machine, partition })).sort(byName),
  );
  groups.sort(([a], [b]) => (a && b ? byName(a, b) : 0));
  return [...groups.flat(), ...withoutPartition(nonMembers)];
}

const withoutPartition = (machines: readonly MachineView[]): Cell[] =>
  machines.map((machine) => ({ machine, partition: null })).sort(byName);

const byName = (a: Cell, b: Cell): number => a.machine.name.localeCompare(b.machine.name, 'en', { numeric: true });
