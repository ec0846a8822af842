/** Tells a slip of the hand from another choice, which a card could only guess to be wrong. */
import { isTypo } from '../words/tokens';
import type { Correction } from './correction';

const lettersOf = (name: string) => [...name].sort().join('');

/** Two exchanged letters are two edits, which is too many for a short name. */
export const isMisspelling = (name: string, other: string): boolean =>
  isTypo(name, other) || (name.length === other.length && lettersOf(name) === lettersOf(other));

export const differInDigits = ({ from, to }: Correction): boolean => from.replace(/\d/g, '') === to.replace(/\d/g, '');

/** A file's suffix, or an address's prefix length. */
const ENDING = /(\.[a-z]+|\/\d+)$/;

/** A misspelling, another number, or a word or an ending that was dropped or added. */
export function isSlipOfHand({ from, to }: Correction): boolean {
  if (from === '' || to === '') return true;

  return (
    isMisspelling(from, to) ||
    differInDigits({ from, to }) ||
    from.replace(ENDING, '') === to ||
    to.replace(ENDING, '') === from
  );
}
