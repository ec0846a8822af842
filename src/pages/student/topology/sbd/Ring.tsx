import type { ReactNode } from 'react';
import type { Point } from '../layout/geometry';
import './sbd.css';

interface RingProps {
  readonly centre: Point;
  readonly size: number;
  readonly state: 'fed' | 'unfed' | 'reset' | 'msgwait';
  /** How much of it is left, from 0 to 1. */
  readonly share: number;
  readonly label: string;
  readonly children?: ReactNode;
}

/** One of SBD's timers. */
export function Ring({ centre: [x, y], size, state, share, label, children }: RingProps) {
  const box = { left: x - size / 2, top: y - size / 2, width: size, height: size };

  return (
    <div className="sbd-ring" role="img" aria-label={label} title={label} data-state={state} style={box}>
      <svg viewBox="-12 -12 24 24" aria-hidden="true">
        <circle r={10.5} />
        <circle r={10.5} pathLength={1} strokeDasharray={`${share} 1`} />
      </svg>
      {children}
    </div>
  );
}
