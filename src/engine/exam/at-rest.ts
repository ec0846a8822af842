import { Sandbox } from '../../simulation/scripts/sandbox';
import type { World } from '../../world/world';
import { AHEAD_MS_MAX, isSameCluster } from './same-cluster';

/** The trials of a test that is pressed at the last moment still take simulated time. */
const TRIALS_MS = 20 * 60_000;
const CHECK_MS = 30_000;

/**
 * Whether a cluster stays as it is when left alone. If a timer, a cron job or a failure timeout is about to change it,
 * then a test that begins later meets that change at another point, and can't be run ahead.
 */
export async function isAtRest(world: World): Promise<boolean> {
  const copy = new Sandbox(world);
  const start = copy.world;
  for (let idled = CHECK_MS; idled <= AHEAD_MS_MAX + TRIALS_MS; idled += CHECK_MS) {
    await copy.runtime.run(start.now + idled);
    if (!isSameCluster(start, copy.world)) return false;
  }
  return true;
}
