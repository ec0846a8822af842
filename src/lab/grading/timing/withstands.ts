/** The check `withstands`: a search over two kinds of faults, which ends at the first harm. */

import { type Baseline, checkBaselineOf } from '../../../analysis/stress/baseline';
import { unsimulatedSettings } from '../../../analysis/stress/blind-spots';
import type { Pause } from '../../../kernel/runtime';
import { Explorer } from '../../../search/explorer';
import type { Lead } from '../../../search/finding';
import type { Harm } from '../../../search/harm';
import { harmText, pairTitle, whenText } from '../../../search/messages';
import { PASSES } from '../../../search/moments';
import { planOf, type Sweep } from '../../../search/plan';
import { replay } from '../../../search/replay';
import { scheduleOf } from '../../../search/schedule';
import { joined } from '../../../text/translated';
import type { Millis } from '../../../world/time';
import type { World } from '../../../world/world';
import type { SearchKind } from '../../format/search-kinds';
import type { Failure } from '../failure';
import { keepMoment } from '../moments';
import { isAmong } from './kinds';

const NOTHING_TO_TRY = {
  ko: '장애를 주입해 볼 서비스나 노드가 없습니다.',
  en: 'There is no service or node to try these faults on.',
};
const UNFINISHED = {
  ko: '복사본에서 프로그램이 끝없이 실행되어 탐색을 마치지 못했습니다.',
  en: 'The search could not finish, because a program runs without end in the copy.',
};

export async function searchFailure(
  kinds: readonly SearchKind[],
  world: World,
  pause?: Pause,
): Promise<Failure | null> {
  const baseline = await checkBaselineOf(world);
  const plan = sweepsOf(kinds, baseline);
  if (!plan.some(({ second }) => second) || baseline.topology.services.length === 0) return { reason: NOTHING_TO_TRY };
  const harm = await harmfulPair(plan, baseline, world.now, pause);
  // Harm that was seen says more than a setting that could not be judged.
  const [unjudged] = harm ? [] : await unsimulatedSettings(baseline);
  return unjudged ? { reason: unjudged, isUntried: true } : harm;
}

/** Each fault of the first kind, alone and followed by each of the second. */
export function sweepsOf(kinds: readonly SearchKind[], baseline: Baseline): Sweep[] {
  const isWanted = ({ chance, first, second, pass }: Sweep) =>
    !chance &&
    // The last pass only adds moments that are less than a second from these.
    pass < PASSES - 1 &&
    isAmong(first, kinds.slice(0, 1)) &&
    (!second || isAmong(second, kinds.slice(1)));
  return planOf(baseline, 0).filter(isWanted);
}

/** The first schedule of a plan that does harm. `since` is the time of the world before it settled. */
export async function harmfulPair(
  plan: readonly Sweep[],
  baseline: Baseline,
  since: Millis,
  pause?: Pause,
  momentsMax = Number.POSITIVE_INFINITY,
): Promise<Failure | null> {
  const explorer = new Explorer(baseline);
  for (const sweep of plan)
    for (const atMs of sweep.second
      ? spread((await explorer.recovery(sweep)).passes[sweep.pass] ?? [], momentsMax)
      : [0]) {
      await pause?.();
      // A grade depends on it, so no run is cut short because it resembles another.
      const trial = await explorer.try(sweep, atMs);
      if (trial?.end === 'unfinished') return { reason: trial.pending ?? UNFINISHED };
      if (trial?.harms[0]) return recorded({ ...sweep, atMs }, trial.harms[0], baseline, since);
    }
  return null;
}

/** At most `length` of the moments, evenly from the first to the last. */
function spread(moments: readonly Millis[], length: number): readonly Millis[] {
  if (moments.length <= length) return moments;
  return Array.from({ length }, (_, at) => moments[Math.round((at * (moments.length - 1)) / (length - 1))] as Millis);
}

async function recorded(lead: Lead, harm: Harm, baseline: Baseline, since: Millis): Promise<Failure> {
  const moments = [baseline.world];
  const end = await replay(baseline, scheduleOf(lead, lead.atMs), since, (moment) => keepMoment(moments, moment));
  return {
    reason: joined(whenText(lead, lead.second && { fromMs: lead.atMs, toMs: lead.atMs }), harmText(harm)),
    scenario: { title: pairTitle(lead), moments: [...moments, end.world] },
  };
}
