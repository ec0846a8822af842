/** A condition about where resources run only knows that it is false. This tells where they did run. */
import { clustersOf } from '../../analysis/facts/clusters';
import { primitivesIn } from '../../analysis/facts/primitives';
import { selectedResources } from '../../analysis/facts/selected-resources';
import type { Check, Trial } from '../../lab/format/model';
import { afterActions, asHandedIn } from '../../lab/grading/after-actions';
import { unwatched } from '../../lab/grading/invariants';
import type { Translated } from '../../text/translated';
import type { World } from '../../world/world';
import { experiment } from '../work/experiment';

/** `runs('web') == …` or `resource('web').machines`. With `'web' + n`, it is about all whose ids begin so. */
const PLACE = /\b(?:runs|resource)\('([\w-]+)'( \+ \w+)?\)(?: [!=]=|\.machines)/g;

function placesIn(expression: string, world: World): Translated | undefined {
  // Each partition has its own idea of where things run.
  const [cluster, another] = clustersOf(world);
  if (!cluster || another) return undefined;

  const asked = [...expression.matchAll(PLACE)];
  const ids = primitivesIn(cluster.cib)
    .map(({ id }) => id)
    .filter((id) => asked.some(([, name = '', suffix]) => (suffix ? id.startsWith(name) : id === name)));
  if (ids.length === 0) return undefined;

  const places = [...Map.groupBy(ids, (id) => selectedResources(world, id)[0]?.machines.join(', ') ?? '')];
  const ko = places.map(([on, some]) => `${some.join(', ')} 리소스는 ${on ? `${on}에서 실행 중` : '중지 상태'}`);
  const en = places.map(([on, some]) => `${some.join(', ')} ${on ? `ran on ${on}` : "didn't run"}`);
  return { ko: `${ko.join(', ')}입니다.`, en: `${en.join('; ')}.` };
}

/** Undefined if the check is about something else, or its actions fail. */
export async function placementSeen(check: Check | Trial, world: World): Promise<Translated | undefined> {
  // An invariant was broken at an earlier moment.
  if (!('behaviour' in check) || check.invariant !== undefined) return undefined;
  if (!check.after) return placesIn(check.expression ?? '', world);

  const { actions, check: inner, isBeforeRestart } = check.after;
  const { expression } = inner;
  if (!expression?.match(PLACE)) return undefined;

  return experiment(undefined, async () => {
    const outcome = await afterActions(unwatched(isBeforeRestart ? await asHandedIn(world) : world), actions);
    return outcome.failure ? undefined : placesIn(expression, outcome.world);
  });
}
