/** The states that disasters begin in. All disasters of a test share them. */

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
import { clearFailures, startClusters } from './administrator';
import { MESSAGES, OUTCOMES, turnedAway } from './messages';
import { playScenario } from './play';
import { powerLoss } from './scenarios';
import { ShopCopy } from './shop-copy';
import { activeMachines, type OpenShop } from './targets';
import { type Breach, watchUntilRest } from './watch';

const SETTLED_AFTER_MS = 30_000;
const SETTLE_MS = 300_000;
const POLL_MS = 5_000;
/** A takeover that is too slow for one promise may still be the start of another's trials. */
const TAKEOVER_SECONDS = 300;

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

/** The world after a machine has lost its power and was brought back. Null if the shop didn't survive that. */
async function afterPowerLoss(world: World, machine: string): Promise<World | null> {
  const copy = new ShopCopy(world);
  if (await playScenario(powerLoss(machine), copy, TAKEOVER_SECONDS)) return null;

  for (const chore of [startClusters, clearFailures])
    if ((await chore(copy)) && (await watchUntilRest(copy, { within: TAKEOVER_SECONDS }))) return null;

  return copy.world;
}

/**
 * The shop after each machine that served has been replaced, as far as it can be. Many a design works in one direction
 * only. A power cut makes any design take over, where a move would need Pacemaker.
 */
export const takenOver = weakMemoize(async (first: OpenShop): Promise<OpenShop> => {
  let present = first;
  for (const machine of activeMachines(first.needs)) {
    if (!activeMachines(present.needs).includes(machine)) continue;

    const world = await afterPowerLoss(present.world, machine);
    const needs = world?.shop && needsOf(world, world.shop.shop);
    if (world && needs) present = { world, needs };
  }
  return present;
});
