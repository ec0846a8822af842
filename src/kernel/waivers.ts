import type { World } from '../world/world';

/** sbd's refusal has no fixed message, so its waiver has a name. */
export const SBD_SYNC_TIMEOUT = 'sbd: sync_timeout';

/** Whether a daemon overlooks this error, because the release that made the world ran with it. */
export const isWaived = (world: World, error: string): boolean => world.migration?.waivers.includes(error) ?? false;
