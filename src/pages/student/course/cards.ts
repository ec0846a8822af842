import * as z from 'zod/mini';

const MINUTE = 60_000;
const DAY = 24 * 60 * MINUTE;
/** Review intervals, indexed by the number of consecutive correct answers. */
const INTERVALS = [10 * MINUTE, DAY, 3 * DAY, 7 * DAY, 21 * DAY];
const MAX_INTERVAL = 60 * DAY;

const count = z.int().check(z.minimum(0));

/** The spaced-repetition state of one explainer's question. */
export const cardSchema = z.object({
  streak: count,
  /** When the question is next due (Unix ms). `turn` selects the variant to ask. */
  due: z.number(),
  turn: count,
  /** Whether it has ever been answered correctly. */
  passed: z.boolean(),
});

export type Card = z.infer<typeof cardSchema>;

/**
 * Updates a card after an answer. A wrong answer repeats the same variant; a correct one advances to the next. A
 * correct answer before the due date proves no recall, so it leaves the schedule unchanged.
 */
export function scheduleCard(card: Card | undefined, turn: number, right: boolean, now: number): Card {
  if (right && card && now < card.due) return { ...card, passed: true };
  const streak = right ? (card?.streak ?? 0) + 1 : 0;
  const due = now + (INTERVALS[streak] ?? MAX_INTERVAL);
  return { streak, due, turn: right ? turn + 1 : turn, passed: right || card?.passed === true };
}

/** Turn 0 asks about the last setting, which the explainer hides until then. */
export const settingForTurn = <T>(settings: readonly T[], turn: number): T =>
  settings.at((turn % settings.length) - 1) as T;
