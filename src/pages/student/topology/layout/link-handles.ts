import { type Point, pointAlong } from './geometry';
import type { LinkArc } from './link-arcs';

export const HANDLE_RADIUS = 9;

export const handleOf = ({ route }: LinkArc): Point => pointAlong(route, 0.5);

function collide(a: LinkArc, b: LinkArc): boolean {
  const [ax, ay] = handleOf(a);
  const [bx, by] = handleOf(b);
  return Math.max(Math.abs(ax - bx), Math.abs(ay - by)) < 2 * HANDLE_RADIUS;
}

/** The links whose handles have room. Between low machines not all do, and then those of faulty links come first. */
export function withRoomForHandle(arcs: readonly LinkArc[]): LinkArc[] {
  const isFaulty = ({ state }: LinkArc) => state === 'cut' || state === 'poor';
  const placed: LinkArc[] = [];

  for (const arc of [...arcs.filter(isFaulty), ...arcs.filter((each) => !isFaulty(each))])
    if (!placed.some((other) => collide(arc, other))) placed.push(arc);

  return placed;
}
