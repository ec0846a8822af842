import type { ReactNode } from 'react';
import { classes } from '../drawing';
import { reducedMotion, useNow } from './StageClock';

export type Point = readonly [x: number, y: number];

const CORNER = 11;
/** Not a divisor of a second, so that an idle drawing still shows the traffic moving. */
const TRAVEL_MS = 850;

/** The point at a corner's radius from `from`, on the way to `to`. */
function toward([x, y]: Point, [toX, toY]: Point): string {
  const share = Math.min(0.5, CORNER / Math.hypot(toX - x, toY - y));
  return `${x + (toX - x) * share} ${y + (toY - y) * share}`;
}

function roundedPath(points: readonly Point[]): string {
  const parts = points.map((point, at) => {
    const [before, after] = [points[at - 1], points[at + 1]];
    if (!before || !after) return `${before ? 'L' : 'M'}${point}`;
    return `L${toward(point, before)}Q${point} ${toward(point, after)}`;
  });
  return parts.join('');
}

/** A layer of wires, whose origin is the top left corner of its parent. */
export function Wires({ children }: { children: ReactNode }) {
  return (
    <svg className="wires" aria-hidden="true">
      {children}
    </svg>
  );
}

/** A dot that travels along a path. It is the round cap of a dash without length. */
function Traffic({ path, bounces }: { path: string; bounces: boolean }) {
  const trips = useNow() / TRAVEL_MS;
  const moving = bounces ? 1 - Math.abs((trips % 2) - 1) : trips % 1;
  const share = reducedMotion.matches ? 0.5 : moving;
  return <path className="traffic" d={path} pathLength={1} strokeDashoffset={-share} />;
}

const ENDS = { arrow: 'M-7 -4.5L-1 0L-7 4.5z', cross: 'M-11 -4l8 8m0 -8l-8 8' } as const;

export interface WireProps {
  readonly points: readonly Point[];
  readonly tone: 'good' | 'warn' | 'bad' | 'plain' | 'storage';
  readonly end?: keyof typeof ENDS;
  readonly isDashed?: boolean;
  readonly hasTraffic?: boolean;
  /** Its traffic is turned back at the end. */
  readonly bounces?: boolean;
}

/** A connection with rounded corners. */
export function Wire({ points, tone, end, isDashed, hasTraffic, bounces = false }: WireProps) {
  const path = roundedPath(points);
  const [[fromX, fromY] = [0, 0], [x, y] = [0, 0]] = points.slice(-2);
  const angle = (Math.atan2(y - fromY, x - fromX) * 180) / Math.PI;
  return (
    <g className={classes('wire', `tone-${tone}`, isDashed && 'is-dashed')}>
      <path className="wire-line" d={path} />
      {end && (
        <g transform={`translate(${x} ${y}) rotate(${angle})`}>
          {end === 'cross' && <circle cx={-7} r={9} />}
          <path className="wire-end" d={ENDS[end]} />
        </g>
      )}
      {hasTraffic && <Traffic path={path} bounces={bounces} />}
    </g>
  );
}
