/** Guards against cheap cures, such as switching fencing off, with the trial `weaknesses`. */
import { findWeaknesses } from '../../lab/grading/weaknesses';
import { DEMANDS, MESSAGES, OUTCOMES } from './messages';
import type { Row } from './model';
import type { Subject } from './subject';

/** Students may leave the weaknesses that the author's repair leaves. */
export async function shortcutsRow({ starts }: Subject): Promise<Row> {
  const found = await findWeaknesses(starts.broken, starts.repaired);
  const tolerated = [...new Set(found.map(({ id }) => id))];
  const warnings = [...new Map(found.map(({ text }) => [text.en, text])).values()];

  return {
    id: 'shortcuts',
    group: 'kept',
    picture: 'review',
    name: MESSAGES.shortcuts,
    broken: { isGood: true, text: OUTCOMES.isReference },
    repaired: {
      isGood: found.length === 0,
      text: found.length > 0 ? OUTCOMES.allowed(warnings.length) : OUTCOMES.noneNew,
    },
    warnings,
    demands: [
      {
        id: 'weaknesses',
        text: DEMANDS.noWeakness,
        isDefault: true,
        differs: false,
        test: { kind: 'weaknesses', tolerated },
      },
    ],
  };
}
