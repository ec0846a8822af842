import { newEntries } from '../../faults/watchers/watcher';
import { entryOf } from '../../kernel/records';
import type { HistoryEntry } from '../../world/history';
import type { Millis } from '../../world/time';
import type { World } from '../../world/world';
import { unitFacts } from '../facts/units';
import { forkOf } from './baseline';

/** A job that comes and goes, such as the cleaning of /tmp. If it affects the cluster, that is recorded too. */
function isHousekeeping(before: World, { kind, machine, facts }: HistoryEntry): boolean {
  const host = entryOf(before.machines, machine ?? '');
  return kind === 'unit.stopped' && host !== undefined && !unitFacts(host, String(facts.unit)).active;
}

/**
 * When something next happens in a world that is left alone, or null if nothing does until a time. A copy runs ahead,
 * which costs little without a judge and clients.
 */
export async function nextChange(world: World, until: Millis): Promise<Millis | null> {
  const ahead = forkOf(world);
  let seen = world;
  let changedAt: Millis | null = null;

  await ahead.runtime.run(until, () => {
    if (newEntries(seen, ahead.world).some((entry) => !isHousekeeping(world, entry))) changedAt = ahead.world.now;
    seen = ahead.world;
    return changedAt !== null;
  });
  return changedAt;
}
