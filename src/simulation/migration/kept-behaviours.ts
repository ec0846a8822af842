/** Which earlier behaviours a world keeps, and the switch that ends them. */
import { isBefore } from '../../kernel/release';
import type { World } from '../../world/world';
import { EARLIER_BEHAVIOURS, type EarlierBehaviour } from './earlier-behaviours';

const belongsTo = (row: EarlierBehaviour, waiver: string) => row.waiver === waiver || row.errors?.includes(waiver);

export function keptBehaviours({ migration }: World): EarlierBehaviour[] {
  return EARLIER_BEHAVIOURS.filter((row) => migration?.waivers.some((waiver) => belongsTo(row, waiver)));
}

/**
 * Lets a draft behave as a new world of `release` does. A switch is replayed with the release in which it was made, so it
 * leaves the waivers of later releases.
 */
export function dropWaivers(world: World, release: string): void {
  const later = EARLIER_BEHAVIOURS.filter((row) => isBefore(release, row.release));
  const waivers = world.migration?.waivers.filter((waiver) => later.some((row) => belongsTo(row, waiver))) ?? [];

  world.migration = { waivers, droppedIn: release };
}
