/** Guards and some trials carry no points, so work can have all the points and still not pass. */
import type { Translated } from '../../text/translated';
import type { Score } from './score';

const REASONS = {
  goal: {
    ko: '점수는 모두 받았지만, 배점이 없는 필수 목표도 달성해야 합니다.',
    en: 'All points were earned, but a required goal that carries none is not met.',
  },
  test: {
    ko: '점수는 모두 받았지만, 배점이 없는 테스트도 통과해야 합니다.',
    en: 'All points were earned, but a test that carries none must be passed too.',
  },
  unknown: {
    ko: '점수는 모두 받았지만, 배점이 없는 필수 목표나 테스트가 남아 있습니다.',
    en: 'All points were earned, but a required goal or a test that carries none is still open.',
  },
} satisfies Record<string, Translated>;

/** What to say beside such a score. Undefined for any other. `open` is what keeps it from passing. */
export const fullPointsReason = (
  { points, of, passed }: Score,
  open: keyof typeof REASONS = 'unknown',
): Translated | undefined => (!passed && of > 0 && points >= of ? REASONS[open] : undefined);
