/** Judges a promise about a lab's customers. docs/reference/disasters.md lists the faults of each kind. */

import { scenarioText } from '../../../analysis/stress/scenario-text';
import type { Pause } from '../../../kernel/runtime';
import { MistakeError } from '../../../text/mistake';
import { joined, type Translated } from '../../../text/translated';
import type { Shop } from '../../../world/shop';
import type { World } from '../../../world/world';
import type { DisasterKind } from '../../format/disaster-kinds';
import type { Disaster } from '../../format/model';
import type { Comparison } from '../failure';
import { blindSpots } from './blind-spots';
import { MESSAGES, NOTHING_TO_HIT, OUTCOMES, TITLES } from './messages';
import { openShop, takenOver } from './open-shop';
import { playScenario } from './play';
import { SCENARIOS, type Scenario } from './scenarios';
import { type Outage, ShopCopy, worseOf } from './shop-copy';
import { allTargets, newTargets, type OpenShop } from './targets';
import { type Breach, unjudged } from './watch';

/** These hit all machines alike, so it hardly matters which of them serves. */
const OF_THE_ROOM: readonly DisasterKind[] = ['pdu', 'blackout'];

interface Survived {
  readonly scenario: Scenario;
  readonly outage: Outage;
  readonly moments: Comparison['moments'];
}

/** Each scenario, with the world that it begins in. The takeover is played only if the shop gets that far. */
async function* scenariosOf(kinds: readonly DisasterKind[], shop: OpenShop): AsyncGenerator<[Scenario, World]> {
  const scenarios = kinds.flatMap((kind) => SCENARIOS[kind](allTargets(shop)));
  for (const scenario of scenarios) yield [scenario, shop.world];

  const aimed = kinds.filter((kind) => !OF_THE_ROOM.includes(kind));
  if (aimed.length === 0 || scenarios.length === 0) return;

  const later = await takenOver(shop);
  for (const scenario of aimed.flatMap((kind) => SCENARIOS[kind](newTargets(later, shop))))
    yield [{ ...scenario, title: TITLES.afterTakeover(scenario.title) }, later.world];
}

function broken({ outcome, reason, isUnjudged }: Breach, moments: Comparison['moments'], scenario?: Translated) {
  const detail = scenario ? joined(reason, scenarioText(scenario)) : reason;
  return { isWorse: true, isUnjudged, detail, scenario, summary: { outcome }, moments };
}

function unneeded([kind]: Disaster['under'], world: World): Comparison {
  const outcome = NOTHING_TO_HIT[kind as DisasterKind];
  return { isWorse: false, isUnneeded: true, detail: MESSAGES.unneeded, summary: { outcome }, moments: [world] };
}

function kept({ scenario, outage: { ms, neededRepair }, moments }: Survived, tried: readonly Translated[]): Comparison {
  const seconds = Math.round(ms / 1000);
  const outcome = neededRepair ? OUTCOMES.backAfterPower(seconds) : OUTCOMES.back(seconds);

  return {
    isWorse: false,
    detail: joined(MESSAGES.kept(tried.length), (neededRepair ? MESSAGES.waitedForPower : MESSAGES.waited)(seconds)),
    tried,
    scenario: scenario.title,
    summary: ms > 0 || neededRepair ? { outcome, outageMs: ms } : { outcome: OUTCOMES.noOutage },
    moments,
  };
}

async function judge({ under, within, lab }: Disaster, world: World, pause?: Pause): Promise<Comparison> {
  const shop = await openShop(world, lab().customers as Shop);
  if ('reason' in shop) return broken(shop, [world]);

  const tried: Translated[] = [];
  let worst: Survived | undefined;
  for await (const [scenario, start] of scenariosOf(under, shop)) {
    const copy = new ShopCopy(start, pause);
    const breach = await playScenario(scenario, copy, within);
    if (breach) return broken(breach, copy.moments, scenario.title);

    tried.push(scenario.title);
    const { outage } = copy;
    if (!worst || worseOf(worst.outage, outage) === outage) worst = { scenario, outage, moments: copy.moments };
  }
  if (!worst) return unneeded(under, shop.world);

  // This comes last, because a scenario that fails says more.
  const unknown = blindSpots(shop, under);
  return unknown.length > 0 ? broken(unjudged(joined(...unknown)), worst.moments) : kept(worst, tried);
}

/** Stops at the first scenario that fails. What `pause` throws cancels it. */
export async function judgeDisaster(disaster: Disaster, world: World, pause?: Pause): Promise<Comparison> {
  try {
    return await judge(disaster, world, pause);
  } catch (error) {
    if (!(error instanceof MistakeError)) throw error;
    return broken(unjudged(joined(MESSAGES.unfinished, error.mistake.message)), [world]);
  }
}
