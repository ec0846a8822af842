import type { Partition } from '../../shared/state/cluster';
import type { Cell } from './grid';
import type { Point } from './point';

/** A row of the grid with its vertical extent. Its cells have equal widths. */
export interface Band {
  readonly cells: readonly Cell[];
  readonly top: number;
  readonly bottom: number;
  /** The vertical extent of the row's cards. Vote labels go outside it. */
  readonly cardsTop: number;
  readonly cardsBottom: number;
}

/** The outline around a partition. */
export interface Hull {
  readonly id: string;
  readonly points: readonly Point[];
  /** The position of the vote label; null if there is no room for it. */
  readonly label: Point | null;
  readonly quorate: boolean;
  readonly votes: number;
  readonly expected: number;
}

/** Gap between the edge of a cell and the outline. */
const INSET = 3;
const LABEL_HEIGHT = 15;

interface Span {
  readonly band: Band;
  readonly left: number;
  readonly right: number;
}

/** Builds a partition's outline: a rectilinear polygon around its cells in each row. */
export function outlineOf(partition: Partition, bands: readonly Band[], width: number): Hull[] {
  const spans = bands.flatMap((band): Span[] => {
    const columns = band.cells.flatMap((each, column) => (each.partition === partition ? column : []));
    const [first, last] = [columns[0], columns.at(-1)];
    if (first === undefined || last === undefined) return [];
    const cell = width / band.cells.length;
    return [{ band, left: first * cell, right: (last + 1) * cell }];
  });
  if (spans.length === 0) return [];
  const corners = [
    ...spans.flatMap(({ band, right }) => [
      { x: right, y: band.top },
      { x: right, y: band.bottom },
    ]),
    ...spans.toReversed().flatMap(({ band, left }) => [
      { x: left, y: band.bottom },
      { x: left, y: band.top },
    ]),
  ];
  const { belief, members } = partition;
  return [
    {
      id: members.map(({ name }) => name).join('+'),
      points: inset(cornersOnly(corners)),
      label: labelPosition(spans, bands),
      quorate: belief.quorate,
      votes: belief.votes,
      expected: belief.expectedVotes,
    },
  ];
}

/** Places the vote label between the first two rows or, for a single row, on the side facing the centre. */
function labelPosition(spans: readonly Span[], bands: readonly Band[]): Point | null {
  const [first, second] = spans;
  if (!first) return null;
  if (second) {
    const [from, to] = [first.band.cardsBottom, second.band.cardsTop];
    const x = (Math.max(first.left, second.left) + Math.min(first.right, second.right)) / 2;
    return to - from >= LABEL_HEIGHT ? { x, y: (from + to) / 2 + 4 } : null;
  }
  const { band, left, right } = first;
  const isUpper = bands.indexOf(band) < bands.length / 2;
  const [from, to] = isUpper ? [band.cardsBottom, band.bottom - INSET] : [band.top + INSET, band.cardsTop];
  return to - from >= LABEL_HEIGHT ? { x: (left + right) / 2, y: (from + to) / 2 + 4 } : null;
}

/** Removes duplicate and collinear points. */
function cornersOnly(points: readonly Point[]): Point[] {
  const all = points.filter((point, index) => {
    const before = points.at(index - 1) ?? point;
    return Math.abs(point.x - before.x) > 0.5 || Math.abs(point.y - before.y) > 0.5;
  });
  return all.filter((point, index) => {
    const [before, after] = [all.at(index - 1) ?? point, all[(index + 1) % all.length] ?? point];
    const isStraight = (a: number, b: number, c: number) => Math.abs(a - b) < 0.5 && Math.abs(b - c) < 0.5;
    return !isStraight(before.x, point.x, after.x) && !isStraight(before.y, point.y, after.y);
  });
}

/** Moves every edge of a rectilinear polygon inwards. The points must be in clockwise order. */
function inset(points: readonly Point[]): Point[] {
  return points.map((point, index) => {
    const [before, after] = [points.at(index - 1) ?? point, points[(index + 1) % points.length] ?? point];
    const inward = (a: Point, b: Point) => ({ x: -Math.sign(b.y - a.y), y: Math.sign(b.x - a.x) });
    const [one, other] = [inward(before, point), inward(point, after)];
    return { x: point.x + INSET * (one.x + other.x), y: point.y + INSET * (one.y + other.y) };
  });
}
