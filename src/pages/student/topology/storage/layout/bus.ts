import type { Point } from '../../layout/geometry';
import type { Line, Tone } from './parts';

/** Lines that carry writes keep their own way, with its rounded corners. */
const QUIET: readonly Tone[] = ['known', 'idle', 'plain'];

type Leg = readonly [Point, Point];

/** Each leg runs rightwards or downwards. */
const legsOf = ({ points }: Line): Leg[] =>
  points.slice(1).map((to, at) => {
    const from = points[at] ?? to;
    return from[0] + from[1] <= to[0] + to[1] ? [from, to] : [to, from];
  });

/** Joins those legs of one straight line that touch. */
function fused(legs: readonly Leg[]): Leg[] {
  const along = ([x, y]: Point) => x + y;
  const all: Leg[] = [];

  for (const [from, to] of legs.toSorted(([a], [b]) => along(a) - along(b))) {
    const last = all.at(-1);
    if (!last || along(from) > along(last[1])) all.push([from, to]);
    else if (along(to) > along(last[1])) all[all.length - 1] = [last[0], to];
  }
  return all;
}

/** Draws once the stretches that quiet lines share. Otherwise their dots would fill each other's gaps. */
export function asBus(lines: readonly Line[]): Line[] {
  const isQuiet = ({ tone, cutAt }: Line) => QUIET.includes(tone) && cutAt === undefined;
  const active = lines.filter((line) => !isQuiet(line));
  const quiet = new Map(lines.filter(isQuiet).map((line) => [`${line.tone} ${line.points}`, line]));
  const uncovered = [...quiet.values()].filter(
    ({ points }) => !active.some((line) => `${line.points}` === `${points}`),
  );

  const buses = [...Map.groupBy(uncovered, ({ tone }) => tone)].flatMap(([tone, own]): Line[] => {
    const legs = own.flatMap(legsOf);
    const straights = Map.groupBy(legs, ([from, to]) => (from[1] === to[1] ? `y ${from[1]}` : `x ${from[0]}`));
    const bus = [...straights.values()].flatMap(fused);
    return bus.length === legs.length ? own : bus.map((points) => ({ points, tone }));
  });
  return [...buses, ...active];
}
