/** The starts that this page has made itself, and so needn't replay. */
import type { World } from '../../world/world';
import { branchesOf, type Moment, type Start } from '../replay/input-log';

/** By identity. Work that was read from a file or received is another object, and can never be found here. */
const starts = new WeakMap<NonNullable<Start['earlier']>, World>();

/** `begun` is that of the world to which the input up to `moment` has led. */
export function rememberOwnStart(moment: Moment, begun: World | undefined): void {
  const [{ origin }] = branchesOf(moment);
  const earlier = 'start' in origin ? origin.start.earlier : undefined;
  if (earlier && begun) starts.set(earlier, begun);
}

export const ownStart = ({ earlier }: Start): World | undefined => earlier && starts.get(earlier);
