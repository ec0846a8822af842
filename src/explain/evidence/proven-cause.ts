/** Which causes get a card, and which of them may be put into words. */
import type { Blame } from '../card/blame';

/** A planted fault has no line. It is proven if changing it, and nothing else, removes the finding. */
export const isProven = ({ kind, quotes, isOnlyChange }: Blame): boolean =>
  quotes.length > 0 || (kind === 'given' && Boolean(isOnlyChange));

/** A cure changes many facts, and nothing has tested which of them to tell. */
const withoutWords = ({ fact, note: _note, ...blame }: Blame): Blame =>
  blame.isDiagnosed ? { ...blame, fact } : blame;

/** Without a proven cause, one card remains for the finding. */
export function toldCauses(blames: readonly Blame[]): Blame[] {
  const told = blames.filter((blame) => isProven(blame) || blame.idea);
  return (told.length > 0 ? told : blames.slice(0, 1)).map((blame) => (isProven(blame) ? blame : withoutWords(blame)));
}
