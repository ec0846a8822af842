import { useState } from 'react';

/** Room for the time controls and a note, which appear below the drawing with the first fault. */
const RESERVE = 56;
/** A lower box has none to spare. */
const RESERVE_FROM = 500;
const UNUSED_MAX = 96;

export const withReserve = (height: number): number => Math.max(Math.min(height, RESERVE_FROM), height - RESERVE);

/** The height to lay out for. Notes come and go around the drawing, and the machines shouldn't move with each. */
export function useSteadyHeight(height: number): number {
  const [steady, setSteady] = useState(0);
  const hasGrown = steady === 0 || height - steady > UNUSED_MAX;
  const next = hasGrown ? withReserve(height) : Math.min(steady, height);
  if (next !== steady) setSteady(next);
  return next;
}
