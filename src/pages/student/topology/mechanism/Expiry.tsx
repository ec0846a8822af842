import type { Timer } from '../../../../views/timer-view';
import { clamp } from '../layout/geometry';
import { useNow } from './StageClock';

export function useSecondsLeft({ until }: Timer): number {
  return Math.max(0, Math.ceil((until - useNow()) / 1000));
}

/** A ring that runs down, in the colour of the surrounding text. */
export function Expiry({ timer: { since, until } }: { timer: Timer }) {
  const share = clamp((until - useNow()) / Math.max(1, until - since), 0, 1);

  return (
    <svg className="expiry" viewBox="-12 -12 24 24" aria-hidden="true">
      <circle r={9} />
      <circle r={9} pathLength={1} strokeDasharray={`${share} 1`} />
    </svg>
  );
}
