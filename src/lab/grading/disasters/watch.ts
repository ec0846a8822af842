/** Follows a shop after a fault or a repair, until it is at rest or has failed its customers. */

import { isIdle } from '../../../analysis/facts/clusters';
import { isHousekeeping } from '../../../analysis/recovery/housekeeping';
import { pendingText } from '../../../analysis/recovery/messages';
import { isWorking } from '../../../analysis/recovery/waits';
import { RecoveryWatch } from '../../../analysis/recovery/watch';
import { placeOrders, reportOf } from '../../../analysis/shop/customers';
import { forkOf } from '../../../analysis/stress/baseline';
import { newEntries } from '../../../faults/watchers/watcher';
import type { Translated } from '../../../text/translated';
import type { Millis } from '../../../world/time';
import type { World } from '../../../world/world';
import { MESSAGES, OUTCOMES, turnedAway } from './messages';
import type { ShopCopy } from './shop-copy';

/** How a shop has failed its customers, or why that can't be told. */
export interface Breach {
  readonly outcome: Translated;
  readonly reason: Translated;
  readonly isUnjudged?: true;
}

/** After so long without news, it is worth looking ahead. */
const CALM_MS = 5_000;
/** A shop whose cluster never stops retrying something has survived if it ends open for this long. */
const STEADY_MS = 60_000;

export const unjudged = (reason: Translated): Breach => ({ outcome: OUTCOMES.unjudged, reason, isUnjudged: true });

export function lostOrders(world: World): Breach | null {
  const { lost } = reportOf(world);
  return lost.length > 0 ? { outcome: OUTCOMES.lost(lost.length), reason: MESSAGES.lost(lost) } : null;
}

function breachIn(copy: ShopCopy, within: number): Breach | null {
  const lost = lostOrders(copy.world);
  if (lost || copy.longestWaitMs <= within * 1000) return lost;

  if (!copy.isOpen)
    return { outcome: OUTCOMES.closed, reason: MESSAGES.closed(within, turnedAway(reportOf(copy.world).lastFailure)) };

  const seconds = Math.ceil(copy.longestWaitMs / 1000);
  return { outcome: OUTCOMES.late(seconds), reason: MESSAGES.late(seconds, within) };
}

/**
 * When something next happens in a copy that is left alone, or null if nothing does until a time. A slow monitor or
 * timer makes a shop look at rest while the fault's worst effect is still to come.
 */
async function nextChange(world: World, until: Millis): Promise<Millis | null> {
  const ahead = forkOf(world);
  let seen = world;
  const hasChanged = () => {
    const entries = newEntries(seen, ahead.world);
    seen = ahead.world;
    return entries.some((entry) => !isHousekeeping(world, entry));
  };
  if ((await ahead.runtime.run(until, hasChanged)) === 'stopped') return ahead.world.now;

  // A closed port or a restarted connection leaves nothing in the history.
  placeOrders(ahead.runtime);
  const isOpen = ({ shop }: World) => shop?.waitingSince === null;
  return isOpen(ahead.world) === isOpen(world) ? null : until;
}

export interface WatchOptions {
  /** The longest wait, in seconds. */
  readonly within: number;
  /** A closed shop may be at rest too. */
  readonly mayStayClosed?: boolean;
  /** Called every few seconds. */
  readonly step?: () => Promise<void>;
}

export async function watchUntilRest(copy: ShopCopy, options: WatchOptions): Promise<Breach | null> {
  const { within, mayStayClosed, step } = options;
  const since = copy.world.now;
  let breach: Breach | null = null;
  let changesAt: Millis | null = null;

  const isCalm = ({ now, history }: World) =>
    now - Math.max(since, history.at(-1)?.time ?? 0) >= CALM_MS && isIdle(copy.world) && !isWorking(copy.world);

  const start = RecoveryWatch.from(copy.world, { allowedMs: within * 1000 });
  const { verdict, watch } = await start.follow(() => copy.advance(), {
    async assess({ isLate }) {
      await step?.();
      breach = breachIn(copy, within);
      if (breach) return 'failed';

      if (isLate) return mayStayClosed || copy.openForMs >= STEADY_MS ? 'ready' : 'busy';
      return (mayStayClosed || copy.isOpen) && isCalm(copy.world) ? 'ready' : 'busy';
    },
    async staysQuietUntil(time) {
      if (changesAt === null || changesAt <= copy.world.now) changesAt = await nextChange(copy.world, time);
      return changesAt === null;
    },
  });

  if (verdict !== 'not-judged') return breach;
  return unjudged(watch.pending ? pendingText(watch.pending) : MESSAGES.restless);
}
