/** The disasters that the learner's own shop faces along the course. All of them are work in the same lab. */
import type { Entry } from '../../../course/schema';
import { SHOP_LAB } from '../../../course/shop';
import type { LabSummary } from '../../../engine/ports';
import { entryOf } from '../../../kernel/records';
import { inBoth } from '../../../text/translated';
import { catalogueMessages } from '../catalogue/messages';
import type { LearnerRecord } from '../skills/record';
import { keyOf, type ShopItem } from './items';

/** The shop's disasters in their order, which the path offers once `lessons` have been read. */
export function shopItems(
  labs: readonly LabSummary[],
  { marks }: LearnerRecord,
  lessons: readonly Entry[],
): ShopItem[] {
  const lab = labs.find(({ id }) => id === SHOP_LAB);
  if (!lab?.disasters) return [];

  const { disasters, duration = 0 } = lab;
  const mark = entryOf(marks, SHOP_LAB);

  return disasters.map(({ id, title }) => {
    const isUnneeded = mark?.tiles?.some((tile) => tile.id === id && tile.state === 'unneeded') === true;
    const isDone = !isUnneeded && mark?.survived?.includes(id) === true;

    return {
      kind: 'shop',
      key: keyOf('shop', id),
      lab,
      disaster: id,
      title: inBoth((language) => catalogueMessages[language].shop(title[language])),
      minutes: Math.round(duration / disasters.length),
      lessons,
      isUnneeded,
      isDone,
      // One that has nothing to hit earns no tick, but leaves nothing to work on.
      isTried: isDone || isUnneeded || mark?.done === true,
      // Each needs all the earlier ones, so a single hard one would keep every later unit open.
      isRequired: false,
    };
  });
}
