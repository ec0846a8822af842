import { survivalOf } from '../../views/tiles/survival';
import type { TestTile } from '../../views/tiles/tile-view';
import { isOutdated } from '../exam/tested-work';
import type { ExamResult } from '../ports';
import type { Checkpoints } from '../timeline/checkpoints';
import type { Mark } from './marks';

/** What the mark of a staged lab keeps of its latest test, for the pages that show it without opening the lab. */
export function disasterMarks(
  planned: readonly TestTile[],
  exam: ExamResult | null,
  checkpoints: Checkpoints,
): Pick<Mark, 'met' | 'of' | 'tiles' | 'areTilesOutdated' | 'survived'> {
  return {
    ...survivalOf(exam?.tiles ?? planned),
    tiles: exam?.tiles?.map(({ id, picture, name, state, outcome }) => ({ id, picture, name, state, outcome })),
    areTilesOutdated: (exam !== null && isOutdated(exam, checkpoints)) || undefined,
    survived: exam?.tiles?.filter(({ state }) => state === 'passed').map(({ id }) => id),
  };
}
