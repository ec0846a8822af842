import { askForOrders, reportOf } from '../../../analysis/shop/customers';
import type { Fault } from '../../../faults/fault';
import { newEntries } from '../../../faults/watchers/watcher';
import { entryOf } from '../../../kernel/records';
import { joined } from '../../../text/translated';
import { repairHardware, unlockLastPrimary } from './administrator';
import { MESSAGES, OUTCOMES } from './messages';
import type { Scenario } from './scenarios';
import type { ShopCopy } from './shop-copy';
import { clusterPeers } from './targets';
import { type Breach, lostOrders, unjudged, watchUntilRest } from './watch';

/** Orders just before a fault may not have reached every disk yet, and those just after it mark the outage's start. */
function amidOrders<Result>(copy: ShopCopy, act: () => Result): Result {
  copy.order();
  const result = act();
  copy.order();
  return result;
}

async function cutPower(copy: ShopCopy, { machine, isSudden }: NonNullable<Scenario['powerCut']>, within: number) {
  if (isSudden) await copy.orderLater();
  const breach = isSudden ? null : await watchUntilRest(copy, { within, mayStayClosed: true });

  if (!breach) amidOrders(copy, () => copy.kill(machine));
  return breach;
}

/**
 * A machine that nothing has reset wakes before it hears from its cluster. Otherwise, luck would decide whether it learns
 * in time that another has taken over.
 */
async function wake(copy: ShopCopy, name: string, within: number): Promise<Breach | null> {
  const machine = entryOf(copy.start.machines, name);
  if (!machine || entryOf(copy.world.machines, name)?.power !== 'paused') return null;

  const cuts = clusterPeers(copy.start, machine).map(
    (peer): Fault => ({ kind: 'link', from: name, to: peer.name, cut: true }),
  );
  amidOrders(copy, () => copy.inject(...cuts, { kind: 'power', machine: name, action: 'thaw' }));

  const breach = await watchUntilRest(copy, { within });
  return breach && cuts.length > 0 ? { ...breach, reason: joined(breach.reason, MESSAGES.wokeAlone(name)) } : breach;
}

/** A simulated cache holds a whole file system, and so goes on listing what its disk has lost. */
function tornDisk({ start, world }: ShopCopy): Breach | null {
  const torn = newEntries(start, world).find(({ kind }) => kind === 'filesystem.torn');
  return torn ? { outcome: OUTCOMES.torn, reason: MESSAGES.torn(torn.machine ?? '') } : null;
}

/** The customers ask for all their orders. */
function audit(copy: ShopCopy): Breach | null {
  askForOrders(copy.sandbox.runtime);
  const { unverified, waitingSince } = reportOf(copy.world);
  const hasList = unverified === 0 && waitingSince === null;

  return (
    lostOrders(copy.world) ?? tornDisk(copy) ?? (hasList ? null : { outcome: OUTCOMES.noList, reason: MESSAGES.noList })
  );
}

/** Causes a scenario's faults, and repairs them once the shop is at rest. Null if the customers were served throughout. */
export async function playScenario(scenario: Scenario, copy: ShopCopy, within: number): Promise<Breach | null> {
  const { strike, powerCut, sleeper, mayStayClosed = false, lostMachine } = scenario;
  copy.setExcused(mayStayClosed);
  if (!amidOrders(copy, () => strike(copy))) return unjudged(MESSAGES.impossible);

  const breach =
    (powerCut && (await cutPower(copy, powerCut, within))) ??
    (await watchUntilRest(copy, { within, mayStayClosed })) ??
    (sleeper === undefined ? null : await wake(copy, sleeper, within)) ??
    (copy.isOpen ? audit(copy) : null);
  if (breach) return breach;

  copy.setExcused(false);
  const atRest = copy.world;
  repairHardware(copy, lostMachine);

  // The design has mended everything by itself, or nothing can be mended.
  if (copy.isOpen && copy.world.history === atRest.history) return null;

  copy.order();

  const step = async () => {
    if (powerCut && !copy.isOpen) await unlockLastPrimary(copy, powerCut.machine);
  };
  return (await watchUntilRest(copy, { within, step })) ?? audit(copy);
}
