/**
 * The trial `weaknesses`: the student leaves none that the start lacks and the lab doesn't tolerate. The author's solution
 * counts through `tolerated`, so a student edition grades alike without it.
 */

import { type Baseline, baselineOf, checkBaselineOf } from '../../../analysis/stress/baseline';
import { weakMemoize } from '../../../kernel/memoize';
import { joined } from '../../../text/translated';
import type { World } from '../../../world/world';
import type { Lab, Tolerance, Trial } from '../../format/model';
import type { WeaknessId } from '../../format/weakness-ids';
import { originOf, startOf } from '../../worlds/start-of';
import type { Comparison } from '../failure';
import { unwatched } from '../invariants';
import { lostAtBoot } from './cold-start';
import { failovers } from './failovers';
import { changedData, narrowlyMetGoals } from './goal-samples';
import { hungNodes } from './hung-nodes';
import { killedServers } from './killed-servers';
import { openFirewalls, withoutSparePorts } from './open-firewalls';
import { missingSafeguards } from './safeguards';
import { brokenRules, SEARCHES } from './searches';
import { addedSince, isTolerated, type Search, type Weakness } from './weakness';

const SHOWN_MAX = 3;

const NONE = {
  ko: '구성을 검토하고, 펜싱과 서비스 이동도 가능한 범위에서 테스트했습니다. 이 실습에서 허용하는 것 외에 새로 생긴 약점은 찾지 못했습니다.',
  en: 'The configuration was reviewed, and fencing and takeovers were tried where they apply. No new weakness was found, apart from any that this lab allows.',
};

const ALL_SEARCHES: readonly Search[] = [
  brokenRules,
  ...SEARCHES,
  openFirewalls,
  killedServers,
  lostAtBoot,
  hungNodes,
  failovers,
];

/** Every attempt at a lab is compared with the same start. */
const foundAtStart = weakMemoize((start: Baseline) => weakMemoize((search: Search) => search(start, () => true)));

/** Yields what each search finds. The start is needed only if there is something to compare. */
async function* newWeaknesses(
  start: () => Promise<World>,
  world: World,
  tolerated: readonly Tolerance[],
  lab?: Lab,
): AsyncGenerator<Weakness[]> {
  const baseline = await checkBaselineOf(unwatched(world));
  const matters: Parameters<Search>[1] = (subject) => !isTolerated(tolerated, subject, baseline.world);
  for (const search of ALL_SEARCHES) {
    const found = (await search(baseline, matters, unwatched(world))).filter(matters);
    if (found.length === 0) continue;
    const earlier = await checkBaselineOf(unwatched(await start()));
    const added = addedSince(earlier.world, await foundAtStart(earlier)(search), baseline.world, found);
    const counted = withoutSparePorts(added);
    if (counted.length > 0) yield counted;
  }

  if (lab) {
    const found = [
      ...(matters({ id: 'data-changed' }) ? await changedData(lab, world, start) : []),
      ...(matters({ id: 'goal-not-general' }) ? await narrowlyMetGoals(lab, world) : []),
    ];
    if (found.length > 0) yield found;
  }

  const missing = (await missingSafeguards(baseline.world)).filter(matters);
  if (missing.length === 0) return;
  // These are settings, so the start needn't settle first.
  const earlier = await start();
  const removed = addedSince(earlier, await missingSafeguards(earlier), baseline.world, missing);
  if (removed.length > 0) yield removed;
}

/** What a lab has to tolerate, besides `tolerated`, for a solution to pass. With `lab`, its goals are sampled too. */
export async function findWeaknesses(
  start: World,
  solved: World,
  tolerated: readonly Tolerance[] = [],
  lab?: Lab,
): Promise<Weakness[]> {
  const all: Weakness[] = [];
  for await (const found of newWeaknesses(async () => start, solved, tolerated, lab)) all.push(...found);
  return all;
}

/** The same, as `tolerated` names them. */
export async function weaknessesLeft(...search: Parameters<typeof findWeaknesses>): Promise<WeaknessId[]> {
  return [...new Set((await findWeaknesses(...search)).map(({ id }) => id))];
}

type WeaknessTrial = NonNullable<Trial['weaknesses']>;

/** What fails the trial: the finds of the first search that has any. A card asks again, for its hint. */
export const firstWeaknesses = weakMemoize((world: World) =>
  weakMemoize(async ({ lab, tolerated }: WeaknessTrial): Promise<Weakness[]> => {
    for await (const found of newWeaknesses(() => startOf(lab(), originOf(world)), world, tolerated, lab()))
      return found;
    return [];
  }),
);

export async function compareWithStart(trial: WeaknessTrial, world: World, explains: boolean): Promise<Comparison> {
  const found = await firstWeaknesses(world)(trial);
  if (found.length > 0) {
    const shown = found.slice(0, SHOWN_MAX);
    const advice = new Map(shown.flatMap(({ id, advice }) => (advice ? [[id, advice]] : [])));
    // Takeovers by different nodes may fail in the same words.
    const texts = new Map(shown.map(({ text }) => [text.en, text]));
    const detail = joined(...texts.values(), ...advice.values());
    const scenario = explains && shown[0]?.scenario;
    if (!scenario) return { isWorse: true, detail, moments: [world] };
    // It brings the whole diagnosis, which a passed test doesn't need.
    const { recordScenario } = await import('../stress-check');
    // The replay of a failover has to last until its late harm shows.
    const skipsLookAhead = shown[0]?.id !== 'failover-fails';
    const { title, moments } = await recordScenario(await baselineOf(unwatched(world), { skipsLookAhead }), scenario);
    return { isWorse: true, detail, scenario: title, moments };
  }
  return { isWorse: false, detail: NONE, moments: [world] };
}
