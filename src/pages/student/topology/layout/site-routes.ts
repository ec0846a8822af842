/** The ways of the lines in a site map. Most of them run through the gap between the two sites. */
import type { Unit } from './arrangement';
import { type Box, bottomOf, centreOf, clamp, curve, middleOf, type Point, rightOf } from './geometry';
import type { Layout } from './layout';

const BOW = 44;
const CLEARANCE = 6;
const LOOSE_LENGTH = 34;
/** The link between the sites is level with their names, above everything else in the gap. */
const LINK_DEPTH = 20;
const CORNER_ROOM = 18;

const isLeft = ({ width }: Layout, box: Box) => centreOf(box) < width / 2;
const innerSideOf = (layout: Layout, box: Box) => (isLeft(layout, box) ? rightOf(box) : box.left);

/** From a client up the gap to a machine, or a short way towards none. */
export function siteClientRoute(layout: Layout, person: Box, unit: Unit | undefined): Point[] {
  const x = (centreOf(person) + layout.width / 2) / 2;
  const from: Point = [x, person.top - CLEARANCE];
  if (!unit) return [from, [x, from[1] - LOOSE_LENGTH]];

  const y = bottomOf(unit.box) - unit.box.height / 4;
  return [from, [x, y], [innerSideOf(layout, unit.box), y]];
}

/** A bow into the gap between two nodes of one site, or a curve across it. */
export function siteArcRoute(layout: Layout, from: Box, to: Box, reach: number): Point[] {
  const start: Point = [innerSideOf(layout, from), middleOf(from)];
  const end: Point = [innerSideOf(layout, to), middleOf(to)];
  const bow = start[0] + reach * (isLeft(layout, from) ? BOW : -BOW);
  const x = from.left === to.left ? bow : (start[0] + end[0]) / 2;

  return curve(start, [x, start[1]], [x, end[1]], end);
}

/** Across the gap between the sites, or from what stands above them down to a site. */
export function siteLinkRoute(layout: Layout, site: Box, other: Box): Point[] {
  if (site.top === other.top) {
    const y = site.top + LINK_DEPTH;
    return [
      [rightOf(site), y],
      [other.left, y],
    ];
  }

  const isOnLeft = isLeft(layout, site);
  const side = isOnLeft ? other.left : rightOf(other);
  const corner = isOnLeft ? Math.min(centreOf(site), side - CORNER_ROOM) : Math.max(centreOf(site), side + CORNER_ROOM);
  const x = clamp(corner, CLEARANCE, layout.width - CLEARANCE);
  return [
    [side, middleOf(other)],
    [x, middleOf(other)],
    [x, site.top],
  ];
}
