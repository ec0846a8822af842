/** The ways and looks of wires, and the writes on them. */
import type { Flow } from '../../../../../views/storage/storage-view';
import { lengthOf, type Point, partOf, pointAlong } from '../../layout/geometry';
import { type Connection, strongestFlow } from '../scene/connections';
import { boxAround, type Line, type Mark, type Pieces, type Tone } from './parts';

const LANE_PITCH = 8;
const QUEUE_PITCH = 14;
/** The length of a cut, with its loose ends. */
export const CUT = 34;
/** A refused login ends this far short of the array. */
const SHORTFALL = 24;

export const elbow = (from: Point, y: number, to: Point): Point[] =>
  Math.abs(from[0] - to[0]) < 3 ? [from, [from[0], to[1]]] : [from, [from[0], y], [to[0], y], to];

/** Routes from top to bottom. Each turns on a lane between two heights, chosen so that few cross. */
export function elbows(ends: readonly (readonly [Point, Point])[], top: number, bottom: number): Point[][] {
  const spans = ends.map(([[from], [to]]) => ({
    left: Math.min(from, to),
    right: Math.max(from, to),
    order: to > from ? -from : from,
    lane: 0,
  }));

  const turning = spans.filter(({ left, right }) => right - left >= 3).sort((a, b) => a.order - b.order);
  for (const [at, span] of turning.entries()) {
    const crossed = turning.slice(0, at).filter(({ left, right }) => left < span.right + 6 && span.left < right + 6);
    span.lane = Math.max(-1, ...crossed.map(({ lane }) => lane)) + 1;
  }

  const last = Math.max(0, ...spans.map(({ lane }) => lane));
  const pitch = Math.min(LANE_PITCH, (bottom - top) / Math.max(1, last));
  const first = (top + bottom - last * pitch) / 2;
  return ends.map(([from, to], at) => elbow(from, first + (spans[at]?.lane ?? 0) * pitch, to));
}

const TONES: Record<Flow, Tone> = {
  idle: 'idle',
  writes: 'writes',
  queued: 'waits',
  locked: 'waits',
  refused: 'plain',
  failed: 'idle',
};

export const toneOf = (flow: Flow): Tone => TONES[flow];

export const flowOf = ({ flows, isLoggedIn }: Connection): Flow =>
  strongestFlow([...flows.values()].filter((flow) => flow !== 'failed' || !isLoggedIn));

const at = (route: readonly Point[], distance: number): Point => pointAlong(route, distance / lengthOf(route));

/** Writes that wait, one behind the other from a distance on. */
export const queueOn = (route: readonly Point[], distance: number, count = 3): Mark[] =>
  Array.from({ length: count }, (_, index) => ({ kind: 'queued', at: at(route, distance + index * QUEUE_PITCH) }));

export interface WireOptions {
  /** `start`: the machine's cable is pulled. `end`: packets are lost on the way, or the session has broken. */
  readonly cut?: 'start' | 'end';
  /** The tone of a session that is up and carries nothing. */
  readonly rest?: Tone;
}

function marksOn(route: readonly Point[], connection: Connection, cut: WireOptions['cut']): Mark[] {
  const length = lengthOf(route);
  const [x, y] = route[0] ?? [0, 0];
  // Beside a pulled plug: along a card's lower edge, or down a row's right one.
  const aside = (distance: number): Point => (route[1]?.[1] === y ? [x + 12, y + distance] : [x + distance, y + 12]);

  switch (flowOf(connection)) {
    case 'writes':
      return [{ kind: 'write', at: at(route, Math.min(length / 2, 24)) }];
    case 'refused':
      return [{ kind: 'refused', at: at(route, length / 2) }];
    case 'failed':
      return [{ kind: 'cross', at: cut === 'start' ? aside(24) : at(route, Math.min(length / 2, 22)) }];
    case 'queued':
      // Behind a pulled plug, the writes never get onto the wire.
      if (cut === 'start') return [1, 2, 3].map((index) => ({ kind: 'queued', at: aside(6 + index * QUEUE_PITCH) }));
      return queueOn(route, 16, length - (cut ? CUT : 0) > 50 ? 3 : 2);
    default:
      return [];
  }
}

/** A connection's wire from its machine on, with the writes on it. */
export function wireOf(connection: Connection, route: readonly Point[], options: WireOptions = {}): Partial<Pieces> {
  const { id, state } = connection;
  const { cut, rest = 'idle' } = options;
  const length = lengthOf(route);
  const box = boxAround(at(route, Math.max(length / 2, Math.min(length - 10, 40))), 18);
  const parts = [{ kind: 'session' as const, id, route, box }];

  if (state === 'unknown')
    return { lines: [{ points: route, tone: 'idle' }], marks: [{ kind: 'unknown', at: at(route, length / 2) }] };

  if (state === 'refused' && !cut) {
    const points = partOf(route, Math.max(0.4, 1 - SHORTFALL / length));
    return { lines: [{ points, tone: 'plain' }], marks: [{ kind: 'cross', at: points.at(-1) ?? [0, 0] }], parts };
  }

  if (connection.isAwaited && !cut) return { lines: [{ points: route, tone: 'held' }], parts };

  const flow = flowOf(connection);
  const quiet = state === 'known' && !cut ? 'known' : rest;
  const cutAt = cut && (cut === 'start' ? 4 : length - CUT - 6);
  const line: Line = { points: route, tone: flow === 'idle' || cut === 'start' ? quiet : toneOf(flow), cutAt };
  return { lines: [line], marks: marksOn(route, connection, cut), parts };
}
