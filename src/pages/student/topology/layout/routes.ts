/** The ways of cables and arrows through the room. A route is empty if one of its ends isn't drawn. */
import { type Box, bottomOf, middleOf, type Point, rightOf } from './geometry';
import type { Layout, Unit } from './layout';
import type { Port } from './ports';

export const switchOf = ({ switches }: Layout, network: string | null | undefined): Box | undefined =>
  switches.find((each) => each.network === network)?.box;

/** The port that carries a unit's traffic on a network. */
export function portOn(unit: Unit | undefined, network: string | null | undefined): Port | undefined {
  const ports = unit?.ports.filter((port) => port.network === network) ?? [];
  return ports.find(({ nic }) => nic.plugged) ?? ports[0];
}

/** From a switch down its trunk to a socket, or to `gap` px short of it. */
export function cableRoute(
  layout: Layout,
  unit: Unit | undefined,
  socket: Omit<Port, 'nic'> | undefined,
  gap = 0,
): Point[] {
  const from = switchOf(layout, socket?.network);
  const trunk = socket && unit?.rack.trunks.get(socket.network);
  if (!from || !unit || !socket || trunk === undefined) return [];
  return [
    [rightOf(from), middleOf(from)],
    [trunk, middleOf(from)],
    [trunk, socket.y],
    [rightOf(unit.box) + gap, socket.y],
  ];
}

/** From a client, which stands above the rack or beside it, to its switch. */
export function clientRoute(layout: Layout, client: Box, network: string | null): Point[] {
  const to = switchOf(layout, network);
  if (!to) return [];

  const isBeside = rightOf(client) < to.left;
  const start = isBeside ? rightOf(client) : client.left;
  const turn = isBeside ? start + 14 : start - 11;
  const y = isBeside ? Math.max(middleOf(to), client.top + 9) : middleOf(client);
  return [
    [start, y],
    [turn, y],
    [turn, middleOf(to)],
    [to.left, middleOf(to)],
  ];
}

/** A bracket in the gutter between two units of one rack. Longer links reach further out, so that no handles meet. */
export function linkRoute(upper: Unit, lower: Unit, span: number, isShifted: boolean): Point[] {
  const { left } = upper.box;
  const x = left - ([15, 24, 39][span - 1] ?? 0) - (isShifted ? 6 : 0);
  const inset = Math.min(upper.box.height * 0.4, 4 + 10 * span);
  const from = bottomOf(upper.box) - inset;
  const to = lower.box.top + inset;
  return [
    [left, from],
    [x, from],
    [x, to],
    [left, to],
  ];
}

/** A fencing runs along the outer edge of the gutter, and to another rack along the floor. */
export function shotRoute(from: Unit, to: Unit, lane: number): Point[] {
  const offset = lane % 2;
  const xOf = ({ box, rack }: Unit) => box.left - rack.gutter + 5 + 5 * offset;
  const startY = middleOf(from.box) + from.box.height / 10;
  const endY = middleOf(to.box) - to.box.height / 10;
  const floor = bottomOf(from.rack.box) + 2 - 4 * offset;
  const across: Point[] = [
    [xOf(from), floor],
    [xOf(to), floor],
  ];
  return [
    [from.box.left, startY],
    [xOf(from), startY],
    ...(from.rack === to.rack ? [] : across),
    [xOf(to), endY],
    [to.box.left, endY],
  ];
}

/** A fence agent's request runs down the gutter to the base. */
export function requestRoute({ box, rack }: Unit, base: Box, lane: number): Point[] {
  const x = box.left - rack.gutter + 5 + 5 * (lane % 2);
  const start: Point[] = [
    [box.left, middleOf(box)],
    [x, middleOf(box)],
  ];
  return x < base.left ? [...start, [x, middleOf(base)], [base.left, middleOf(base)]] : [...start, [x, base.top]];
}

/** From the base, up the edge of a power strip and along a machine's cord. */
export function powerRoute(base: Box, { box, rack, cords: [cord] }: Unit): Point[] {
  const strip = rack.strips.find(({ pdu }) => pdu === cord?.pdu)?.box;
  if (!cord || !strip) return [];

  const x = strip.left - 1;
  return [
    [x, base.top],
    [x, cord.y],
    [rightOf(box), cord.y],
  ];
}

/** A hypervisor is on every network, so the first rack's trunks end in the base. */
export function baseRoute(layout: Layout, network: string | undefined): Point[] {
  const from = switchOf(layout, network);
  const trunk = layout.racks[0]?.trunks.get(network ?? '');
  if (!from || !layout.base || trunk === undefined) return [];

  return [
    [rightOf(from), middleOf(from)],
    [trunk, middleOf(from)],
    [trunk, layout.base.top],
  ];
}
