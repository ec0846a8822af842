export type Point = readonly [x: number, y: number];

export interface Size {
  readonly width: number;
  readonly height: number;
}

/** In CSS px from the drawing's top left corner. It can be used as a style. */
export interface Box extends Size {
  readonly left: number;
  readonly top: number;
}

export const rightOf = ({ left, width }: Box): number => left + width;
export const bottomOf = ({ top, height }: Box): number => top + height;
export const middleOf = ({ top, height }: Box): number => top + height / 2;
export const centreOf = ({ left, width }: Box): number => left + width / 2;

export const clamp = (value: number, min: number, max: number): number => Math.max(min, Math.min(max, value));
export const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);

/** The point at a share of a polyline's length. */
export function pointAlong(points: readonly Point[], share: number): Point {
  const legs = points.slice(1).map((to, at) => {
    const from = points[at] as Point;
    return { from, to, length: Math.hypot(to[0] - from[0], to[1] - from[1]) };
  });

  let distance = share * sum(legs.map(({ length }) => length));
  for (const { from, to, length } of legs) {
    const part = distance / length;
    if (part <= 1) return [from[0] + (to[0] - from[0]) * part, from[1] + (to[1] - from[1]) * part];
    distance -= length;
  }
  return points.at(-1) ?? [0, 0];
}

const CORNER = 11;

/** The point at a corner's radius from one point, on the way to another. */
function toward([x, y]: Point, [toX, toY]: Point): string {
  const share = Math.min(0.5, CORNER / Math.hypot(toX - x, toY - y));
  return `${x + (toX - x) * share} ${y + (toY - y) * share}`;
}

/** SVG path data for a polyline with rounded corners. */
export function roundedPath(points: readonly Point[]): string {
  const parts = points.map((point, at) => {
    const before = points[at - 1];
    const after = points[at + 1];
    if (!before || !after) return `${before ? 'L' : 'M'}${point}`;
    return `L${toward(point, before)}Q${point} ${toward(point, after)}`;
  });
  return parts.join('');
}

const CURVE_STEPS = 20;

/** A cubic Bézier curve as a polyline, so that things can be placed along it. */
export function curve(from: Point, leave: Point, arrive: Point, to: Point): Point[] {
  return Array.from({ length: CURVE_STEPS + 1 }, (_, step) => {
    const t = step / CURVE_STEPS;
    const u = 1 - t;
    const at = (axis: 0 | 1) =>
      u ** 3 * from[axis] + 3 * u * u * t * leave[axis] + 3 * u * t * t * arrive[axis] + t ** 3 * to[axis];
    return [at(0), at(1)];
  });
}

export const lengthOf = (points: readonly Point[]): number =>
  sum(points.map(([x, y], at) => Math.hypot(x - (points[at - 1]?.[0] ?? x), y - (points[at - 1]?.[1] ?? y))));

/** A polyline up to a share of its length. */
export function partOf(points: readonly Point[], share: number): Point[] {
  const length = share * lengthOf(points);
  return [...points.filter((_, at) => lengthOf(points.slice(0, at + 1)) < length), pointAlong(points, share)];
}

const BREAK = { gap: 64, droop: 15 } as const;

/** SVG path data for a cable that is cut in the middle. Its loose ends curl away from each other. */
export function severedPath(points: readonly Point[]): string {
  const length = lengthOf(points);
  const gap = Math.min(BREAK.gap, 0.7 * length);
  const droop = Math.min(BREAK.droop, gap / 3.5);

  const looseEnd = (route: readonly Point[]) => {
    const share = (length - gap) / 2 / length;
    const [x, y] = pointAlong(route, share);
    const [nextX, nextY] = pointAlong(route, share + 1 / length);
    const dx = nextX - x;
    const dy = nextY - y;
    const bend = [dx * gap * 0.22, dy * gap * 0.22];
    const tip = [dx * gap * 0.3 - dy * droop, dy * gap * 0.3 + dx * droop];
    return `${roundedPath(partOf(route, share))}q${bend} ${tip}`;
  };
  return looseEnd(points) + looseEnd(points.toReversed());
}

export const grown = ({ left, top, width, height }: Box, x: number, y = x): Box => ({
  left: left - x,
  top: top - y,
  width: width + 2 * x,
  height: height + 2 * y,
});

/** From the first box's top left corner to the last one's bottom right. */
export const spanning = (first: Box, last: Box): Box => ({
  ...first,
  width: rightOf(last) - first.left,
  height: bottomOf(last) - first.top,
});
