import type { World } from '../../../world/world';
import type { Comparison } from '../failure';

const NOT_SIMULATED = { ko: '이 재난은 시뮬레이션하지 않습니다.', en: 'This disaster is not simulated.' };

export const judgeDisaster = (world: World): Comparison => ({
  isWorse: true,
  isUnjudged: true,
  detail: NOT_SIMULATED,
  moments: [world],
});
