/** The state that disasters begin in. All disasters of a test share it. */

import { isReplicationSettling } from '../../../agents/ocf/pgsql/settling';
import { isIdle } from '../../../analysis/facts/clusters';
import { isWorking } from '../../../analysis/recovery/waits';
import { reportOf, startOrdering } from '../../../analysis/shop/customers';
import { needsOf } from '../../../analysis/shop/needs';
import { forkOf } from '../../../analysis/stress/baseline';
import { weakMemoize } from '../../../kernel/memoize';
import { connectionsOf } from '../../../storage/drbd/states';
import type { Shop } from '../../../world/shop';
import type { World } from '../../../world/world';
import { unwatched } from '../invariants';
import { MESSAGES, OUTCOMES, turnedAway } from './messages';
import type { OpenShop } from './targets';
import type { Breach } from './watch';

const SETTLED_AFTER_MS = 30_000;
const SETTLE_MS = 300_000;
const POLL_MS = 5_000;

const isResyncing = ({ machines }: World): boolean =>
  Object.values(machines)
    .flatMap(({ drbd = {} }) => Object.values(drbd).flatMap(connectionsOf))
    .some(({ sync }) => sync);

const isSettled = (world: World): boolean =>
  world.now - (world.history.at(-1)?.time ?? 0) >= SETTLED_AFTER_MS &&
  isIdle(world) &&
  !isWorking(world) &&
  !isReplicationSettling(world) &&
  !isResyncing(world);

/** No fault is to blame for what is wrong already. */
function obstacleIn(world: World): Breach | null {
  const { waitingSince, lastFailure, unverified, lost } = reportOf(world);
  const obstacle = (outcome: Breach['outcome'], reason: Breach['reason']): Breach => ({
    outcome,
    reason,
    isUnjudged: true,
  });

  if (waitingSince !== null) return obstacle(OUTCOMES.closedAlready, MESSAGES.closedAlready(turnedAway(lastFailure)));
  if (unverified > 0) return obstacle(OUTCOMES.noList, MESSAGES.noList);
  return lost.length > 0 ? obstacle(OUTCOMES.missingAlready(lost.length), MESSAGES.missingAlready(lost)) : null;
}

async function open(start: World, shop: Shop): Promise<OpenShop | Breach> {
  const sandbox = forkOf(unwatched(start));
  do await sandbox.wait(POLL_MS);
  while (sandbox.world.now < start.now + SETTLE_MS && !isSettled(sandbox.world));

  startOrdering(sandbox.runtime, shop);
  const { world } = sandbox;
  const obstacle = obstacleIn(world);
  if (obstacle) return obstacle;

  const needs = needsOf(world, shop);
  return needs ? { world, needs } : { outcome: OUTCOMES.closedAlready, reason: MESSAGES.fickle, isUnjudged: true };
}

const opened = weakMemoize((world: World) => weakMemoize((shop: Shop) => open(world, shop)));

/** Lets a copy of the world finish what it is doing, and has the customers place their first order. */
export const openShop = (world: World, shop: Shop): Promise<OpenShop | Breach> => opened(world)(shop);
