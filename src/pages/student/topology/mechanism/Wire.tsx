import type { ReactNode } from 'react';
import { classes } from '../drawing';
import { lengthOf, type Point, pointAlong, roundedPath } from '../layout/geometry';
import { reducedMotion, useNow } from './StageClock';

/** Not a divisor of a second, so that an idle drawing still shows the traffic moving. */
const TRAVEL_MS = 850;

/** A layer of wires, whose origin is the top left corner of its parent. */
export function Wires({ children }: { children: ReactNode }) {
  return (
    <svg className="wires" aria-hidden="true">
      {children}
    </svg>
  );
}

/** A dot that travels along a path. It is the round cap of a dash without length. */
function Traffic({ path }: { path: string }) {
  const trips = useNow() / TRAVEL_MS;
  const share = reducedMotion.matches ? 0.5 : trips % 1;
  return <path className="traffic" d={path} pathLength={1} strokeDashoffset={-share} />;
}

/** An arrowhead follows this much of its line, in CSS px. */
const HEAD = 9;
const ENDS = { arrow: 'M-8 -4.5L-1 0L-8 4.5z', cross: 'M-11 -4l8 8m0 -8l-8 8' } as const;

export interface WireProps {
  readonly points: readonly Point[];
  readonly tone: 'good' | 'warn' | 'bad' | 'plain' | 'storage' | 'service' | 'idle';
  readonly end?: keyof typeof ENDS;
  readonly isDashed?: boolean;
  readonly hasTraffic?: boolean;
}

/** A connection with rounded corners. */
export function Wire({ points, tone, end, isDashed, hasTraffic }: WireProps) {
  const path = roundedPath(points);
  const [fromX, fromY] = pointAlong(points, Math.max(0, 1 - HEAD / lengthOf(points)));
  const [x, y] = points.at(-1) ?? [0, 0];
  const angle = (Math.atan2(y - fromY, x - fromX) * 180) / Math.PI;
  return (
    <g className={classes('wire', `tone-${tone}`, isDashed && 'is-dashed')}>
      <path className="wire-line" d={path} />
      {end && (
        <g transform={`translate(${x} ${y}) rotate(${angle})`}>
          {end === 'cross' && <circle cx={-7} r={10} />}
          <path className="wire-end" d={ENDS[end]} />
        </g>
      )}
      {hasTraffic && <Traffic path={path} />}
    </g>
  );
}
