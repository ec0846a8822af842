import type { Island } from '../../shared/state/cluster';
import type { Point } from './point';
import type { Seat } from './seats';

/** A row of seats as it is drawn: its cells share the width. */
export interface Band {
  readonly seats: readonly Seat[];
  readonly top: number;
  readonly bottom: number;
  /** Lower edge of the highest part of its cards and upper edge of the lowest one's, where words may stand. */
  readonly cardsTop: number;
  readonly cardsBottom: number;
}

/** The outline around machines that agree on a membership. */
export interface Hull {
  readonly id: string;
  readonly points: readonly Point[];
  /** Where its votes stand; null where there is no room. */
  readonly words: Point | null;
  readonly quorate: boolean;
  readonly votes: number;
  readonly expected: number;
}

/** Between the edge of a cell and the outline. */
const INSET = 3;
/** Words need so much height. */
const WORDS = 15;

interface Span {
  readonly band: Band;
  readonly left: number;
  readonly right: number;
}

/** An island's outline: its cells in each row, and a step where a row below is longer or shorter. */
export function outlineOf(island: Island, bands: readonly Band[], width: number): Hull[] {
  const spans = bands.flatMap((band): Span[] => {
    const columns = band.seats.flatMap((seat, column) => (seat.island === island ? column : []));
    const [first, last] = [columns[0], columns.at(-1)];
    if (first === undefined || last === undefined) return [];
    const cell = width / band.seats.length;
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
  const { belief, members } = island;
  return [
    {
      id: members.map(({ name }) => name).join('+'),
      points: shrunk(cornersOnly(corners)),
      words: wordsOf(spans, bands),
      quorate: belief.quorate,
      votes: belief.votes,
      expected: belief.expectedVotes,
    },
  ];
}

/** Between its first two rows; with one row, on the side that looks to the middle. */
function wordsOf(spans: readonly Span[], bands: readonly Band[]): Point | null {
  const [first, second] = spans;
  if (!first) return null;
  if (second) {
    const [from, to] = [first.band.cardsBottom, second.band.cardsTop];
    const x = (Math.max(first.left, second.left) + Math.min(first.right, second.right)) / 2;
    return to - from >= WORDS ? { x, y: (from + to) / 2 + 4 } : null;
  }
  const { band, left, right } = first;
  const isUpper = bands.indexOf(band) < bands.length / 2;
  const [from, to] = isUpper ? [band.cardsBottom, band.bottom - INSET] : [band.top + INSET, band.cardsTop];
  return to - from >= WORDS ? { x: (left + right) / 2, y: (from + to) / 2 + 4 } : null;
}

/** Leaves out points on a straight line between their neighbours. */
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

/** Moves every side of a right-angled outline inwards. Its points go round clockwise. */
function shrunk(points: readonly Point[]): Point[] {
  return points.map((point, index) => {
    const [before, after] = [points.at(index - 1) ?? point, points[(index + 1) % points.length] ?? point];
    const inward = (a: Point, b: Point) => ({ x: -Math.sign(b.y - a.y), y: Math.sign(b.x - a.x) });
    const [one, other] = [inward(before, point), inward(point, after)];
    return { x: point.x + INSET * (one.x + other.x), y: point.y + INSET * (one.y + other.y) };
  });
}
