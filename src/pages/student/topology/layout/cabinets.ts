import { type Box, bottomOf } from './geometry';
import { SITE_GAP, type Stack } from './stack';

/** A stretch of a rack's height that has its own frame and its own power strips. */
export type Cabinet = Pick<Box, 'top' | 'height'>;

/** Sites share no cabinet, and the switches that connect them stand in none. */
export function cabinetsOf(area: Box, stackTop: number, { siteTops }: Stack): Cabinet[] {
  const tops = siteTops.length > 0 ? siteTops.map((top) => stackTop + top) : [area.top];

  return tops.map((top, at) => {
    const next = tops[at + 1];
    return { top, height: (next === undefined ? bottomOf(area) : next - SITE_GAP) - top };
  });
}
