/** Judges a promise about a lab's customers. docs/reference/disasters.md lists the faults of each kind. */

import { scenarioText } from '../../../analysis/stress/scenario-text';
import { entryOf } from '../../../kernel/records';
import type { Pause } from '../../../kernel/runtime';
import { MistakeError } from '../../../text/mistake';
import { joined, type Translated } from '../../../text/translated';
import type { Shop } from '../../../world/shop';
import type { World } from '../../../world/world';
import type { DisasterKind } from '../../format/disaster-kinds';
import type { Disaster } from '../../format/model';
import type { Comparison } from '../failure';
import { absenteesIn } from './administrator';
import { blindSpots } from './blind-spots';
import { MESSAGES, NOTHING_TO_HIT, OUTCOMES } from './messages';
import { openShop } from './open-shop';
import { playRejoin, playScenario, type Run } from './play';
import { choresAfter, type Survived, survival } from './survival';
import type { OpenShop } from './targets';
import { trialsOf } from './trials';
import { type Breach, unjudged } from './watch';

function broken({ outcome, reason, isUnjudged }: Breach, moments: Comparison['moments'], scenario?: Translated) {
  const detail = scenario ? joined(reason, scenarioText(scenario)) : reason;
  return { isWorse: true, isUnjudged, detail, scenario, summary: { outcome }, moments };
}

function absentAlready(world: World): Translated[] {
  const machines = absenteesIn(world, world).map(({ machine }) => machine);
  return machines.length > 0 ? [MESSAGES.outAlready(machines)] : [];
}

/** Adds what the replay alone wouldn't make plain, such as a node that never started its cluster. */
function withCauses(breach: Breach, run: Run): Breach {
  const [start] = run.moments;
  const { orders = [], waitingSince } = run.world.shop ?? {};
  const lost = orders.filter(({ missed }) => missed);
  const wereLast = lost.length > 0 && lost.every(({ time }) => time === start.now);

  const causes = [
    ...(wereLast ? [MESSAGES.lostLastOrders] : []),
    ...absentAlready(start),
    ...(waitingSince === null ? [] : choresAfter([run])),
  ];
  return { ...breach, reason: joined(breach.reason, ...causes) };
}

/** A design whose replication is down has no link to cut, but it doesn't do without one. */
function brokenReplication({ world, needs }: OpenShop): Comparison | null {
  const absent = absentAlready(world);
  const hasLoneMirror = needs.disks.some(
    ({ machine, device, holdsOrders }) =>
      holdsOrders &&
      Object.values(entryOf(world.machines, machine)?.drbd ?? {}).some(({ disk }) => disk?.device === device),
  );
  if (absent.length === 0 && !hasLoneMirror) return null;

  const reason = joined(MESSAGES.notReplicating, ...absent);
  return broken({ outcome: OUTCOMES.notReplicating, reason, isUnjudged: true }, [world]);
}

function unneeded([kind]: Disaster['under'], world: World): Comparison {
  const outcome = NOTHING_TO_HIT[kind as DisasterKind];
  return {
    isWorse: false,
    isUnneeded: true,
    detail: MESSAGES.unneeded,
    summary: { outcome },
    moments: [world],
  };
}

async function judge({ under, within, lab }: Disaster, world: World, pause?: Pause): Promise<Comparison> {
  const open = await openShop(world, lab().customers as Shop);
  if ('reason' in open) return broken(open, [world]);

  const survived: Survived[] = [];
  const failbacks: string[] = [];
  for await (const trial of trialsOf(under, open, { runs: survived, failbacks }, pause)) {
    const played = await playScenario(trial.scenario, trial.shop.world, within, pause);
    const run = trial.hasRejoin && !played.breach ? await playRejoin(played, within, pause) : played;
    if (run.breach) return broken(withCauses(run.breach, run), run.moments, trial.title);

    survived.push({ ...run, title: trial.title, shop: trial.shop });
  }
  if (survived.length === 0)
    return (under.includes('replication') && brokenReplication(open)) || unneeded(under, open.world);

  const sparesBmcs = under.includes('power-off') && !under.includes('bmc') && Boolean(world.rack?.bmcs.length);
  const kept = survival(survived, [
    ...failbacks.map(MESSAGES.failsBack),
    ...(sparesBmcs ? [MESSAGES.bmcAnswered] : []),
  ]);

  // This comes last, because a scenario that fails says more.
  const unknown = blindSpots([open, ...survived.map(({ shop }) => shop)], under);
  return unknown.length > 0 ? broken(unjudged(joined(...unknown)), kept.moments) : kept;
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
