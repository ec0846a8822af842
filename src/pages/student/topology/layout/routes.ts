/** The ways of the lines between clients, machines and disks. */
import type { Scene } from '../scene/scene';
import { PERSON, type PlacedClient, type Unit } from './arrangement';
import { cableRoute } from './cable-routes';
import { type Box, bottomOf, centreOf, clamp, curve, middleOf, type Point, rightOf } from './geometry';
import type { Layout } from './layout';
import { siteArcRoute, siteClientRoute } from './site-routes';

/** How far a column's outermost lines are from the drawing's edges. */
const LANE = 9;
const CLEARANCE = 6;
const ARC_MAX = 72;
const LOOSE_LENGTH = { row: 34, column: 64 } as const;

const laneOf = ({ width, rails }: Layout, isLeft: boolean) =>
  isLeft ? LANE : width - (rails.length > 0 ? LANE : 2 * LANE);
const sideOf = (box: Box, isLeft: boolean) => (isLeft ? box.left : rightOf(box));

function descent(from: Point, to: Point): Point[] {
  const bend = 0.8 * (to[1] - from[1]);
  return curve(from, [from[0], from[1] + bend], [to[0], to[1] - bend], to);
}

const bracket = (from: Point, x: number, to: Point): Point[] => [from, [x, from[1]], [x, to[1]], to];

/** From a client to a machine, or a short way towards none. */
export function clientRoute(layout: Layout, scene: Scene, client: PlacedClient, unit: Unit | undefined): Point[] {
  const { box } = client;
  if (layout.grounds) return siteClientRoute(layout, box, unit);
  if (layout.isRow) {
    const from: Point = [centreOf(box), bottomOf(box) + CLEARANCE];
    const machinesTop = layout.units[0]?.box.top ?? Number.POSITIVE_INFINITY;
    if (!unit) return [from, [from[0], Math.min(from[1] + LOOSE_LENGTH.row, machinesTop)]];

    // The votes may stand above the rest of the machine.
    if (scene.hasVotes) return descent(from, [rightOf(unit.box) - 2 * LANE, unit.box.top]);

    const reach = layout.clients.length > 1 ? unit.box.width / 5 : 0;
    return descent(from, [clamp(from[0], centreOf(unit.box) - reach, centreOf(unit.box) + reach), unit.box.top]);
  }

  const isLeft = client !== layout.clients.at(-1);
  const lane = laneOf(layout, isLeft);
  const from: Point = [sideOf(box, isLeft) + (isLeft ? -CLEARANCE : CLEARANCE), middleOf(box)];
  if (!unit) return [from, [isLeft ? lane : Math.min(lane, from[0] + LOOSE_LENGTH.column), from[1]]];

  // It follows the machine's only cable, unless it would hide a break in it or comes over another network.
  const breaks = [...scene.networks.values()].flatMap(({ before, isolated }) => [...before, ...isolated]);
  const [port] = unit.ports;
  const usesPort = client.isServed && port?.nic.plugged && (client.network ?? port.network) === port.network;
  const isOnCable = layout.rails.length === 1 && !scene.hasLabels && breaks.length === 0 && usesPort;
  const [onRail, socket] = isOnCable && !isLeft ? cableRoute(layout, unit, port) : [];
  if (onRail && socket) return bracket(from, onRail[0], socket);

  // Where the ports have names, they leave only the lower corner free.
  const hasNames = !isLeft && scene.hasLabels;
  const share = breaks.includes(unit.key) ? 0.8 : 0.2;
  const y = hasNames ? bottomOf(unit.box) - 5 : unit.box.top + share * unit.box.height;
  return bracket(from, lane, [sideOf(unit.box, isLeft), y]);
}

/** From a machine to a disk. In a column it passes the other machines on the given side. */
export function diskRoute(layout: Layout, unit: Unit, disk: Box, isLeft: boolean): Point[] {
  const { box } = unit;
  if (layout.isRow || (unit === layout.units.at(-1) && !layout.base)) {
    const x = centreOf(disk) + clamp((centreOf(box) - centreOf(disk)) / 4, -disk.width / 3, disk.width / 3);
    const start: Point = [layout.isRow ? centreOf(box) : clamp(x, box.left + LANE, rightOf(box) - LANE), bottomOf(box)];
    const turn = layout.isRow ? Math.max(start[1], ...layout.rails.map(({ across }) => across)) : start[1];
    return [start, ...descent([start[0], turn + 1], [x, disk.top + CLEARANCE])];
  }

  const from: Point = [sideOf(box, isLeft), bottomOf(box) - box.height / 5];
  const lane = laneOf(layout, isLeft);
  if (layout.stores.length === 1) return bracket(from, lane, [sideOf(disk, isLeft), middleOf(disk)]);

  const x = centreOf(disk) + (isLeft ? -disk.width : disk.width) / 4;
  return [...bracket(from, lane, [x, disk.top - CLEARANCE]), [x, disk.top + CLEARANCE]];
}

/** A bow from one machine to another: along a row, or left of a column. `reach` is a share of the room there. */
export function arcRoute(layout: Layout, { box: from }: Unit, { box: to }: Unit, reach: number): Point[] {
  const { isRow, clients, rails, stores, floor } = layout;
  if (layout.grounds) return siteArcRoute(layout, from, to, reach);

  if (isRow) {
    const inward = Math.sign(to.left - from.left) * from.width * (0.45 - 0.3 * reach);
    const start = centreOf(from) + inward;
    const end = centreOf(to) - inward;
    const lean = (end - start) / 6;
    // Where nothing is below the row, it keeps clear of the clients' lines there.
    const isBelow = clients.length > 0 && rails.length + stores.length === 0;
    const sky = Math.min(ARC_MAX, clients.length === 1 ? from.top - PERSON - LANE : from.top);
    const edge = isBelow ? bottomOf(from) + 2 : from.top - 2;
    const y = edge + reach * (isBelow ? floor.top - edge : -sky);
    return curve([start, edge], [start + lean, y], [end - lean, y], [end, edge]);
  }

  const inward = Math.sign(to.top - from.top) * 0.4 * (1 - reach);
  const start = middleOf(from) + inward * from.height;
  const end = middleOf(to) - inward * to.height;
  const x = from.left * (1 - reach);
  return curve([from.left, start], [x, start], [x, end], [to.left - 2, end]);
}

/** Straight across the gap between two neighbours, at a share of their facing edges. */
export function gapRoute({ isRow }: Layout, { box: first }: Unit, { box: second }: Unit, share: number): Point[] {
  const x = first.left + share * first.width;
  const y = first.top + share * first.height;
  return isRow || first.top === second.top
    ? [
        [rightOf(first), y],
        [second.left, y],
      ]
    : [
        [x, bottomOf(first)],
        [x, second.top],
      ];
}

/** A fence agent's request to the base. */
export function requestRoute({ isRow }: Layout, { box }: Unit, base: Box, lane: number): Point[] {
  if (isRow)
    return [
      [box.left + LANE, bottomOf(box)],
      [box.left + LANE, base.top],
    ];
  return bracket([box.left, middleOf(box)], LANE + CLEARANCE * (1 + (lane % 2)), [base.left, middleOf(base)]);
}
