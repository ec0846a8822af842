/** The ways of cables and cords. A route is empty if one of its ends isn't drawn. */
import type { Rail, Unit } from './arrangement';
import { bottomOf, middleOf, type Point, rightOf } from './geometry';
import type { Layout } from './layout';
import type { Port, Socket } from './ports';

export const railOf = ({ rails }: Layout, key: string | undefined): Rail | undefined =>
  rails.find((rail) => rail.key === key);

export const pointOn = ({ isRow }: Layout, { across }: Rail, along: number): Point =>
  isRow ? [along, across] : [across, along];

/** The port that carries a unit's traffic on a network. */
export function portOn(unit: Unit | undefined, network: string | null | undefined): Port | undefined {
  const ports = unit?.ports.filter((port) => port.network === network) ?? [];
  return ports.find(({ nic }) => nic.plugged) ?? ports[0];
}

export const socketPoint = ({ isRow }: Layout, { box }: Unit, { at }: Socket): Point =>
  isRow ? [at, bottomOf(box)] : [rightOf(box), at];

/** From a rail to a socket. */
export function cableRoute(layout: Layout, unit: Unit | undefined, socket: Socket | undefined): Point[] {
  const rail = railOf(layout, socket?.rail);
  return rail && unit && socket ? [pointOn(layout, rail, socket.at), socketPoint(layout, unit, socket)] : [];
}

/** From a rail's label to where the rail begins. */
export function labelRoute({ isRow }: Layout, rail: Rail | undefined): Point[] {
  if (!rail?.label) return [];

  const start: Point = [rightOf(rail.label), middleOf(rail.label)];
  return isRow ? [start] : [start, [rail.across, start[1]]];
}

/** From the end of a rail into the base. */
export function baseRoute(layout: Layout, key: string | undefined): Point[] {
  const { base, isRow, rails } = layout;
  const rail = railOf(layout, key);
  if (!base || !rail) return [];
  if (!isRow) return [[rail.across, base.top]];

  const x = rightOf(base) - 6 * (1 + rails.indexOf(rail));
  return [
    [x, rail.across],
    [x, base.top],
  ];
}

/** From the base, along a source of power and through a machine's cord. */
export const powerRoute = (layout: Layout, unit: Unit): Point[] => [
  ...baseRoute(layout, unit.cords[0]?.rail).toReversed(),
  ...cableRoute(layout, unit, unit.cords[0]),
];
