import type { MachineView } from '../../../engine/views/view';
import type { Island } from '../../shared/state/cluster';

export interface Seat {
  readonly machine: MachineView;
  readonly island: Island | null;
}

/** Narrower than this a card doesn't get. */
const NARROWEST = 108;
/** Beside a card: the outline of its island, and room between islands. */
export const BESIDE = 9;

/**
 * Seats machines in rows, as evenly as the width allows. The order runs like a snake, one row to the right and the next
 * one back, so that who follows in it sits beside or below: an island is always in one piece.
 */
export function seat(islands: readonly Island[], outside: readonly MachineView[], width: number): Seat[][] {
  const count = islands.reduce((sum, { members }) => sum + members.length, outside.length);
  const most = Math.max(1, Math.floor(width / (NARROWEST + 2 * BESIDE)));
  const columns = Math.min(most, count <= 4 ? 2 : Math.max(3, Math.ceil(Math.sqrt(count))));
  const natural = inRows(naturalOrder(islands, outside), columns);
  // Who is cut off keeps its seat wherever that is possible.
  return islands.every((island) => isInOnePiece(natural, island))
    ? natural
    : inRows(byIsland(islands, outside), columns);
}

function inRows(seats: readonly Seat[], columns: number): Seat[][] {
  const count = Math.ceil(seats.length / columns);
  const rows: Seat[][] = [];
  let from = 0;
  for (let row = 0; row < count; row++) {
    const size = Math.ceil((seats.length - from) / (count - row));
    const own = seats.slice(from, from + size);
    rows.push(row % 2 === 0 ? own : own.reverse());
    from += size;
  }
  return rows;
}

/** Whether an island's seats touch each other, without a stranger between them. */
function isInOnePiece(rows: readonly (readonly Seat[])[], island: Island): boolean {
  const spans = rows.flatMap((row, at) => {
    const mine = row.flatMap((seated, column) => (seated.island === island ? column : []));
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

function naturalOrder(islands: readonly Island[], outside: readonly MachineView[]): Seat[] {
  const members = islands.flatMap((island) => island.members.map((machine) => ({ machine, island })));
  return [...members.sort(byName), ...alone(outside)];
}

function byIsland(islands: readonly Island[], outside: readonly MachineView[]): Seat[] {
  const groups = islands.map((island) => island.members.map((machine) => ({ machine, island })).sort(byName));
  groups.sort(([a], [b]) => (a && b ? byName(a, b) : 0));
  return [...groups.flat(), ...alone(outside)];
}

const alone = (machines: readonly MachineView[]): Seat[] =>
  machines.map((machine) => ({ machine, island: null })).sort(byName);

const byName = (a: Seat, b: Seat): number => a.machine.name.localeCompare(b.machine.name, 'en', { numeric: true });
