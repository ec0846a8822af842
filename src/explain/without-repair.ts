import { asTranslated } from '../text/translated';
import type { Explanation } from './explanation';

const WITHHELD = asTranslated('');

/** Only what a class's exam shows. A cause's label and text, and a card's note, may name the right value. */
export function withoutRepair({ subject, seen, cause, cards, trials, replays }: Explanation): Explanation {
  return {
    subject,
    seen,
    cause: cause && {
      kind: cause.kind,
      label: WITHHELD,
      text: WITHHELD,
      lines: cause.lines,
      machines: cause.machines,
      corrected: [],
    },
    cards: cards.map(({ repair: _, ...card }) => (cause ? { ...card, note: card.fact } : card)),
    trials,
    replays,
  };
}
