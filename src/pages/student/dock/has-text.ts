import type { PublicView } from '../../../engine/view';
import { OWN_SITE_PREFIX } from '../../../engine/worlds/own-site-name';
import { REHEARSAL_PREFIX } from '../../../incidents/rehearsal/world-name';
import { clusterOf } from '../../../lab/worlds/practice-clusters';

/** Whether the lab panel has anything to say. A lecturer needs no suggestions for a practice cluster. */
export const hasText = ({ isOutsideLabs, world }: PublicView, isPresenting: boolean): boolean =>
  !isOutsideLabs ||
  world.startsWith(OWN_SITE_PREFIX) ||
  world.startsWith(REHEARSAL_PREFIX) ||
  (!isPresenting && clusterOf(world) !== undefined);
