import type { MarkType } from './lane-model';

/** The shape of each mark. They are listed by importance: where words compete for space, the earlier one wins. */
export const MARK_SHAPES: Readonly<Record<MarkType, string>> = {
  danger: 'M-1.2 -5.5h2.4l-.5 7h-1.4zM-1 3.5h2v2h-2z',
  fence: 'M1.5 -6L-4 1H0L-1.5 6L4 -1H0Z',
  fault: 'M0 -4.5L4.5 0L0 4.5L-4.5 0Z',
  failed: 'M-4 -4L4 4M4 -4L-4 4',
  token: 'M-3.5 -4.5h7L-3.5 4.5h7z',
  promoted: 'M0 -4.5L4.5 4H-4.5Z',
  started: 'M-3 -4L4 0L-3 4Z',
  ticket: 'M-4.5 -3h9v6h-9z',
  stopped: 'M-3.5 -3.5H3.5V3.5H-3.5Z',
  members: 'M0 -3.5a3.5 3.5 0 1 0 .01 0Z',
  unfence: 'M-4 0h7v5h-7zM1 0v-2.5a2.5 2.5 0 0 1 5 0v1',
  command: 'M-3 -4L2 0L-3 4',
};

const RANKS = Object.keys(MARK_SHAPES);
/** Half the width of a mark. */
const RADIUS = 6;
/** How far a mark may be moved aside to clear the one before it. */
const NUDGE_MAX = 22;
/** A lane with more marks than this is too crowded for words. */
const WORDS_MAX = 60;

interface Wanted {
  readonly type: MarkType;
  readonly x: number;
  /** The width of its word; 0 if it has none. */
  readonly width: number;
}

export interface Placement {
  readonly x: number;
  readonly row: number;
  /** Where its word stands; null if there is no room for it. */
  readonly side: 'left' | 'right' | null;
}

/** Spreads marks, which are sorted by `x`, over `rows`, and finds room for their words between `left` and `right`. */
export function placeMarks(marks: readonly Wanted[], rows: number, left: number, right: number): Placement[] {
  const lastX = Array<number>(rows).fill(Number.NEGATIVE_INFINITY);
  const wordEnds = [...lastX];
  const placed = marks.map(({ x: exact, width }) => {
    const free = wordEnds.findIndex((end) => end <= exact - RADIUS);
    const row = free >= 0 ? free : lastX.indexOf(Math.min(...lastX));
    const x = Math.min(exact + NUDGE_MAX, Math.max(exact, (lastX[row] as number) + 1.6 * RADIUS));
    lastX[row] = x;
    wordEnds[row] = x + RADIUS + width;
    return { x, row, side: null as Placement['side'] };
  });
  if (marks.length > WORDS_MAX) return placed;
  const taken = placed.map(({ x, row }) => ({ row, from: x - RADIUS, to: x + RADIUS }));
  const byRank = [...marks.entries()].sort(([, a], [, b]) => RANKS.indexOf(a.type) - RANKS.indexOf(b.type));
  for (const [at, { width }] of byRank) {
    const mark = placed[at] as (typeof placed)[number];
    const { x, row } = mark;
    const spans = [
      { side: 'right', row, from: x + RADIUS, to: x + RADIUS + width },
      { side: 'left', row, from: x - RADIUS - width, to: x - RADIUS },
    ] as const;
    const span = spans.find(
      ({ from, to }) =>
        from >= left && to <= right && !taken.some((other) => other.row === row && other.from < to && from < other.to),
    );
    if (width === 0 || !span) continue;
    taken.push(span);
    mark.side = span.side;
  }
  return placed;
}
