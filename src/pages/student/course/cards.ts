import * as z from 'zod/mini';

const MINUTE = 60_000;
const DAY = 24 * 60 * MINUTE;
/** Until a question comes again, by the number of right answers in a row. */
const GAPS = [10 * MINUTE, DAY, 3 * DAY, 7 * DAY, 21 * DAY];
const LONGEST_GAP = 60 * DAY;

const count = z.int().check(z.minimum(0));

/** How a learner stands with the question of one explainer. */
export const cardSchema = z.object({
  streak: count,
  /** Unix ms from which it is asked again, and which variant of it then. */
  due: z.number(),
  turn: count,
  /** It was answered right once. */
  passed: z.boolean(),
});

export type Card = z.infer<typeof cardSchema>;

/** What was missed comes again as it was; what was known, with another setting. An early right answer proves no memory, and moves nothing. */
export function answered(card: Card | undefined, turn: number, right: boolean, now: number): Card {
  if (right && card && now < card.due) return { ...card, passed: true };
  const streak = right ? (card?.streak ?? 0) + 1 : 0;
  const due = now + (GAPS[streak] ?? LONGEST_GAP);
  return { streak, due, turn: right ? turn + 1 : turn, passed: right || card?.passed === true };
}

/** The first turn asks about the last setting, which the knob doesn't offer yet. */
export const variantOf = <T>(settings: readonly T[], turn: number): T => settings.at((turn % settings.length) - 1) as T;
