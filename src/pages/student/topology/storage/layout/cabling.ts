/** The wires from the nodes down to the arrays: straight to their doors, or through the networks' switches. */
import type { PublicView } from '../../../../../engine/view';
import { entryOf } from '../../../../../kernel/records';
import { textWidth } from '../../../../../text/width';
import type { Unit } from '../../layout/arrangement';
import { type Box, bottomOf, centreOf, lengthOf, type Point, rightOf } from '../../layout/geometry';
import { linkBetween } from '../../links';
import { type Connection, isBroken, strongestFlow } from '../scene/connections';
import type { StorageScene } from '../scene/scene';
import { entryAt, type PlacedArray } from './arrays';
import { asBus } from './bus';
import { boxAround, type Frame, joined, type Line, type Pieces, type Plug, slotIn } from './parts';
import { nodePlugs, otherPlugs, plugOn, plugsAt, sidePlugs } from './plugs';
import { CUT, elbow, elbows, flowOf, toneOf, type WireOptions, wireOf } from './routes';

const SWITCH_HEIGHT = 24;
/** From a switch down to an array. */
const TRUNK = 46;

/** The room between the nodes and the arrays, with everything that is to be wired there. */
export interface Zone {
  readonly box: Box;
  readonly units: readonly Unit[];
  readonly arrays: readonly PlacedArray[];
  /** Where the machines are rows: the x at which a wire runs down beside them. */
  laneOf?(connection: Connection): number;
}

/** Whether an array's cable to a network carries nothing. */
function isTrunkCut({ networks }: PublicView, { key, equipment }: PlacedArray, network: string): boolean {
  const plug = plugOn(plugsAt(equipment ?? {}, network, [0, 0], true), key, network);
  const isDown =
    equipment?.machine?.power === 'running' &&
    plug &&
    !plug.nic.master &&
    !(plug.nic.up && plug.nic.addresses.length > 0);

  return isDown || plug?.nic.plugged === false || !entryOf(networks, network)?.active;
}

/** `isCutBeyond`: the cable behind the switch already shows why the session has broken. */
function optionsFor(
  view: PublicView,
  connection: Connection,
  plug: Plug | undefined,
  zone: Zone,
  isCutBeyond = false,
): WireOptions {
  const { machine, to, network } = connection;
  const client = entryOf(view.machines, machine);
  const server = entryOf(view.machines, to);
  const isCut = client && server && network && linkBetween(view, client, server, network).state === 'cut';

  // Until a disk has contents, the sessions are the subject.
  const isSubject = zone.arrays.every(({ disks }) => disks.every(({ isOpen }) => !isOpen));
  if (plug && !plug.nic.plugged) return { cut: 'start' };
  return {
    cut: isCut || (isBroken(connection) && !isCutBeyond) ? 'end' : undefined,
    rest: isSubject ? 'plain' : 'idle',
  };
}

/** A wire's way from its machine to the top of the zone. That of a row first runs to its lane. */
export function leadOf(connection: Connection, plugs: readonly Plug[], { units, box, laneOf }: Zone) {
  const card = units.find(({ key }) => key === connection.machine)?.box ?? box;
  const socket = plugOn(plugs, connection.machine, connection.network)?.at;
  const lead = (end: Point, ...before: Point[]) => ({ before, end });
  if (!laneOf) return lead(socket ?? [centreOf(card), box.top]);

  const x = laneOf(connection);
  const start = socket ?? [rightOf(card), bottomOf(card) - 6];
  return lead([x, box.top], start, [x, start[1]]);
}

function directWires(view: PublicView, connections: readonly Connection[], plugs: readonly Plug[], zone: Zone): Pieces {
  const { box, arrays } = zone;
  const leads = connections.map((connection) => leadOf(connection, plugs, zone));
  const ends = connections.map((connection): [Point, Point] => {
    const array = arrays.find(({ key }) => key === connection.to);
    return [leadOf(connection, plugs, zone).end, [array ? entryAt(array, connection) : centreOf(box), bottomOf(box)]];
  });

  // Below a card, a pulled cable needs room to hang before it turns.
  const top = box.top + (zone.laneOf ? 4 : Math.min(CUT + 4, box.height / 2));
  const routes = elbows(ends, top, bottomOf(box) - 18);
  return joined(
    ...connections.map((connection, at) => {
      const plug = plugOn(plugs, connection.machine, connection.network);
      return wireOf(
        connection,
        [...(leads[at]?.before ?? []), ...(routes[at] ?? [])],
        optionsFor(view, connection, plug, zone),
      );
    }),
  );
}

/** One network's switch, the nodes' wires to it, and its cable to each array. */
function switchedWires(view: PublicView, storage: StorageScene, network: string, plugs: readonly Plug[], zone: Zone) {
  const { box, arrays } = zone;
  const index = storage.networks.indexOf(network);
  const count = storage.networks.length;
  const x = slotIn(box, index, count);
  const top = bottomOf(box) - TRUNK - SWITCH_HEIGHT;
  const lane = top - 12 - 12 * index;

  const own = storage.connections.filter((each) => each.network === network);
  const flowTo = (wires: readonly Connection[]) => strongestFlow(wires.map(flowOf).filter((flow) => flow !== 'failed'));
  const wires = own.map((connection) => {
    const isCutBeyond = arrays.some((array) => array.key === connection.to && isTrunkCut(view, array, network));
    const options = optionsFor(view, connection, plugOn(plugs, connection.machine, network), zone, isCutBeyond);
    const { before, end } = leadOf(connection, plugs, zone);
    return wireOf(connection, [...before, ...elbow(end, lane, [x, top])], options);
  });

  const trunks = arrays.map((array): Partial<Pieces> => {
    const end: Point = [entryAt(array, { machine: '', network }), bottomOf(box)];
    const sockets = plugsAt(array.equipment ?? {}, network, end, true);
    const plug = plugOn(sockets, array.key, network);
    const points = elbow([x, top + SWITCH_HEIGHT], top + SWITCH_HEIGHT + 8 + 4 * index, plug?.at ?? end);
    const isCut = isTrunkCut(view, array, network);
    const flow = flowTo(own.filter(({ to, state }) => to === array.key && state === 'up'));

    const line: Line = { points, tone: toneOf(flow), cutAt: isCut ? lengthOf(points) - CUT - 8 : undefined };
    return {
      lines: [line],
      plugs: sockets,
      marks: flow === 'writes' ? [{ kind: 'write', at: [end[0], end[1] - 28] }] : [],
    };
  });

  const width = Math.min(box.width / count - 8, Math.max(88, textWidth(network, 14) + 20));
  const frame: Frame = {
    kind: 'switch',
    name: network,
    box: boxAround([x, top + SWITCH_HEIGHT / 2], width, SWITCH_HEIGHT),
    tone: toneOf(flowTo(own)),
  };
  const pieces = joined(...wires, ...trunks, { frames: [frame] });
  return { ...pieces, lines: asBus(pieces.lines) };
}

export function placeCabling(view: PublicView, storage: StorageScene, zone: Zone): Pieces {
  const { networks, connections, hasSwitches } = storage;
  const plugs = zone.units.flatMap((unit) => (storage.isRows ? sidePlugs : nodePlugs)(unit, storage));
  const direct = connections.filter(({ network }) => !hasSwitches || !networks.includes(network ?? ''));
  const switched = hasSwitches ? networks.map((network) => switchedWires(view, storage, network, plugs, zone)) : [];

  // A pulled cable that no session runs over still hangs from its plug.
  const loose = plugs
    .filter(
      (plug) => !plug.nic.plugged && !connections.some((each) => plugOn(plugs, each.machine, each.network) === plug),
    )
    .map(
      ({ at: [x, y], sideHeight }): Line => ({
        points: [[x, y], sideHeight ? [x + CUT + 5, y] : [x, y + CUT + 6]],
        tone: 'idle',
        cutAt: 4,
      }),
    );

  const sockets = switched.flatMap((pieces) => pieces.plugs);
  const others = zone.arrays.flatMap(({ equipment, box }) =>
    otherPlugs({ machine: equipment?.machine, box }, storage, sockets),
  );

  return joined(directWires(view, direct, plugs, zone), ...switched, { plugs: [...plugs, ...others], lines: loose });
}
