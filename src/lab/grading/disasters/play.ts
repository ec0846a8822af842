import { askForOrders, reportOf } from '../../../analysis/shop/customers';
import { repairHardware, unlockLastPrimary } from './administrator';
import { MESSAGES, OUTCOMES } from './messages';
import type { Scenario } from './scenarios';
import type { ShopCopy } from './shop-copy';
import { type Breach, lostOrders, unjudged, watchUntilRest } from './watch';

/** Between a cut link and a sudden power cut, customers order so many times. */
const SUDDEN_ROUNDS = 2;

/** Orders just before a fault may not have reached every disk yet, and those just after it mark the outage's start. */
function amidOrders<Result>(copy: ShopCopy, act: () => Result): Result {
  copy.order();
  const result = act();
  copy.order();
  return result;
}

async function cutPower(copy: ShopCopy, { machine, isSudden }: NonNullable<Scenario['powerCut']>, within: number) {
  if (isSudden) await copy.advance(SUDDEN_ROUNDS);
  const breach = isSudden ? null : await watchUntilRest(copy, { within, mayStayClosed: true });

  if (!breach) amidOrders(copy, () => copy.kill(machine));
  return breach;
}

/** The customers ask for all their orders. */
export function audit(copy: ShopCopy): Breach | null {
  askForOrders(copy.sandbox.runtime);
  const { unverified, waitingSince } = reportOf(copy.world);
  const hasList = unverified === 0 && waitingSince === null;

  return lostOrders(copy.world) ?? (hasList ? null : { outcome: OUTCOMES.noList, reason: MESSAGES.noList });
}

/** Causes a scenario's faults, and repairs them once the shop is at rest. Null if the customers were served throughout. */
export async function playScenario(scenario: Scenario, copy: ShopCopy, within: number): Promise<Breach | null> {
  const { strike, powerCut, mayStayClosed = false, lostMachine } = scenario;
  copy.setExcused(mayStayClosed);
  if (!amidOrders(copy, () => strike(copy))) return unjudged(MESSAGES.impossible);

  const breach =
    (powerCut && (await cutPower(copy, powerCut, within))) ??
    (await watchUntilRest(copy, { within, mayStayClosed })) ??
    (copy.isOpen ? audit(copy) : null);
  if (breach) return breach;

  copy.setExcused(false);
  amidOrders(copy, () => repairHardware(copy, lostMachine));

  const step = async () => {
    if (powerCut && !copy.isOpen) await unlockLastPrimary(copy, powerCut.machine);
  };
  return (await watchUntilRest(copy, { within, step })) ?? audit(copy);
}
