import type { Millis } from '../../../../world/time';
import { classes } from '../drawing';
import { type Box, centreOf } from '../layout/geometry';

const SIZE = 60;
const CLEARANCE = 10;

interface DialProps {
  /** The machine that it stands above. */
  readonly over: Box;
  readonly tone: 'service' | 'warn' | 'bad' | 'ice';
  readonly time: Millis;
  /** How much of the ring is left, from 0 to 1. */
  readonly share: number;
  readonly name: string;
  readonly isNamed?: boolean;
  readonly side?: string;
}

/** A timer that a figure is about: a large ring with its seconds. */
export function Dial({ over, tone, time, share, name, isNamed, side }: DialProps) {
  const box = { left: centreOf(over) - SIZE / 2, top: over.top - SIZE - CLEARANCE, width: SIZE, height: SIZE };

  return (
    <div className={classes('focus-dial', `tone-${tone}`)} role="timer" data-side={side} style={box}>
      <svg viewBox="-12 -12 24 24" aria-hidden="true">
        <circle r={10} />
        <circle r={10} pathLength={1} strokeDasharray={`${share} 1`} />
      </svg>
      <span className={isNamed ? 'focus-dial-name' : 'spoken'}>{name}</span>
      <strong>{(Math.max(0, time) / 1000).toFixed(1)}</strong>
    </div>
  );
}
