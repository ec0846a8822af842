/** The trials of a disaster: its scenarios, each in the state of the shop that it begins in. */

import type { Pause } from '../../../kernel/runtime';
import type { Translated } from '../../../text/translated';
import type { DisasterKind } from '../../format/disaster-kinds';
import { TITLES } from './messages';
import type { Run } from './play';
import { powerLoss, SCENARIOS, type Scenario } from './scenarios';
import { type Handover, recovery, takeoverOf } from './takeover';
import { allTargets, type OpenShop, type Targets, targetsNamed } from './targets';

/** These hit all machines alike, so it hardly matters which of them serves. */
const UNAIMED: readonly DisasterKind[] = ['pdu', 'blackout'];
/** A design may get away from a dead network by scores, which the stickiness of a held takeover would outweigh. */
const OF_NETWORKS: readonly DisasterKind[] = ['uplink', 'switch'];
const OF_PROCESSES: readonly DisasterKind[] = ['kill', 'hang', 'kill-database'];

interface DisasterTrial {
  readonly scenario: Scenario;
  readonly shop: OpenShop;
  readonly title: Translated;
  /** An administrator then brings back the machines that stayed out. */
  readonly hasRejoin?: true;
}

/** What the judge and the trials tell each other. */
interface Progress {
  /** The trials that were survived so far. */
  readonly runs: readonly Run[];
  /** Gets the machines whose failback kept a trial from being played. */
  readonly failbacks: string[];
}

function aimedAt(
  targets: Targets,
  kinds: readonly DisasterKind[],
  titled = (title: Translated) => title,
): DisasterTrial[] {
  return kinds
    .flatMap((kind) => SCENARIOS[kind](targets))
    .map((scenario) => ({ scenario, shop: targets, title: titled(scenario.title) }));
}

const withRejoin = (trial: DisasterTrial): DisasterTrial => ({
  ...trial,
  title: TITLES.withRejoin(trial.title),
  hasRejoin: true,
});

/** What a standby has only until its next boot, such as a service that isn't enabled, is missing when it matters. */
async function* ontoRestartedStandbys(shop: OpenShop, handovers: readonly Handover[], pause?: Pause) {
  for (const { from, to } of handovers.flatMap((each) => each.to.map((to) => ({ from: each.from, to })))) {
    const restarted = await recovery(shop.world, to, pause);

    yield typeof restarted === 'string'
      ? withRejoin({ scenario: powerLoss(to), shop, title: TITLES.power(to) })
      : { scenario: powerLoss(from), shop: restarted.shop, title: TITLES.afterRestart(TITLES.power(from), to) };
  }
}

/** Whether the shop got over each fault without another machine, which one that stands in alone can do too. */
const recoversInPlace = (runs: readonly Run[]) =>
  runs.every(({ moments: [start], world }) => `${start.shop?.servers}` === `${world.shop?.servers}`);

/** The takeover is played only if the shop gets that far. */
export async function* trialsOf(
  kinds: readonly DisasterKind[],
  shop: OpenShop,
  { runs, failbacks }: Progress,
  pause?: Pause,
): AsyncGenerator<DisasterTrial> {
  yield* aimedAt(allTargets(shop), kinds);

  const aimed = kinds.filter((kind) => !UNAIMED.includes(kind));
  if (aimed.length === 0 || runs.length === 0) return;

  const aloneKinds = recoversInPlace(runs) ? aimed.filter((kind) => OF_PROCESSES.includes(kind)) : [];
  const { handovers, trouble } = await takeoverOf(shop, pause);

  if (trouble) {
    const titled = trouble.shop === shop ? undefined : TITLES.afterTakeover;
    yield* aimedAt(targetsNamed(trouble.shop, [trouble.machine]), aimed, titled).map(withRejoin);
  }

  const heldKinds = aimed.filter((kind) => !OF_NETWORKS.includes(kind));
  for (const { from, to, shop: later, kind, hadChores } of handovers) {
    const playable = { lasting: aimed, held: heldKinds, passing: aloneKinds }[kind];
    const titled = (title: Translated) =>
      kind === 'passing' ? TITLES.whileOff(title, from) : TITLES.afterTakeover(title, hadChores, kind === 'held');

    if (playable.length < aimed.length) failbacks.push(from);
    yield* aimedAt(targetsNamed(later, to), playable, titled);
  }

  if (kinds.includes('power-off')) yield* ontoRestartedStandbys(shop, handovers, pause);
}
