import type { World } from '../../world/world';
import { COURSE } from './course';
import type { Release } from './types';

type Choice = Pick<World, 'tools'>;

let current: Release | undefined;

/** The release of Pacemaker in a world. The runtime loads it before it runs the world; other callers await `missingRelease`. */
export function releaseOf({ tools }: Choice): Release {
  if (tools === undefined) return COURSE;
  if (!current) throw new Error(`Pacemaker's release '${tools}' has not been loaded`);
  return current;
}

/** Starts loading a world's release. Returns null if it is there already. */
export function missingRelease({ tools }: Choice): Promise<void> | null {
  if (tools === undefined || current) return null;
  return import('./current').then(({ CURRENT }) => {
    current = CURRENT;
  });
}
