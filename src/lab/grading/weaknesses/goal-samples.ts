/** Goals that are met only where their checks look. */
import { joined } from '../../../text/translated';
import type { World } from '../../../world/world';
import type { Lab } from '../../format/model';
import { failureOf } from '../checks';
import type { Comparison } from '../failure';
import { guardedDataLoss } from '../kept/guarded-data';
import { sampleFailure } from '../samples';
import { mayBeRepeated } from '../samples/repeatable';
import type { Weakness } from './weakness';

export async function narrowlyMetGoals(lab: Lab, world: World): Promise<Weakness[]> {
  for (const { text, hidden, checks } of lab.goals.filter(mayBeRepeated))
    for (const check of checks) {
      const failure = await sampleFailure(check, lab, world);
      // What fails in the author's own sample is an unmet goal, and no weakness.
      if (!failure || (await failureOf(check, world))) continue;

      const goal = { ko: `목표: ${text.ko}`, en: `The goal is: ${text.en}` };
      const headline = { ko: '목표가 일부 경우에만 충족됩니다.', en: 'A goal is met only in some cases.' };
      return [{ id: 'goal-not-general', text: joined(headline, failure.reason), advice: hidden ? undefined : goal }];
    }
  return [];
}

const NO_DIFFERENCE = {
  ko: '가능한 범위에서 클라이언트를 바꾸거나 서비스를 옮겨 가며 목표를 다시 확인했습니다. 실패한 목표는 없습니다.',
  en: 'Where possible, the goals were checked again from other clients and after takeovers. None failed.',
};

/** The trial `samples`. */
export async function compareSamples(lab: Lab, world: World): Promise<Comparison> {
  const [found] = await narrowlyMetGoals(lab, world);
  if (!found) return { isWorse: false, detail: NO_DIFFERENCE, moments: [world] };

  return { isWorse: true, detail: found.advice ? joined(found.text, found.advice) : found.text, moments: [world] };
}

export async function changedData(lab: Lab, world: World, start: () => Promise<World>): Promise<Weakness[]> {
  const text = await guardedDataLoss(lab, world, async () => [await start()]);
  return text ? [{ id: 'data-changed', text }] : [];
}
