// The order of `sort -V` and `ls -v`, from "Version-sort ordering rules" in the coreutils manual.

/** Prefixes that put the classes of characters in order. */
const TILDE = '0';
const END_OF_TEXT = '1';
const LETTER = '2';
const OTHER = '3';

const classOf = (character: string) => (character === '~' ? TILDE : /[A-Za-z]/.test(character) ? LETTER : OTHER);

/** Encodes a name so that plain string order is version order. A number follows its length, so it can be of any size. */
function sortKey(name: string): string {
  return name.replace(/(\D*)0*(\d*)/g, (_part, text: string, number: string) => {
    const classified = text.replace(/./gs, (character) => classOf(character) + character);
    return classified + END_OF_TEXT + String.fromCharCode(number.length) + number;
  });
}

const compareStrings = (left: string, right: string) => Number(left > right) - Number(left < right);

export function compareVersions(left: string, right: string): number {
  return compareStrings(sortKey(left), sortKey(right)) || compareStrings(left, right);
}
