/** Rank of a character that isn't a digit: `~` before the end, then letters, then everything else. */
function rank(text: string, at: number): number {
  const character = text.charAt(at);
  if (character === '~') return -1;
  if (character === '' || /\d/.test(character)) return 0;
  return /[a-zA-Z]/.test(character) ? character.charCodeAt(0) : character.charCodeAt(0) + 256;
}

/** The order of `sort -V` and `ls -v`: numbers within names count as numbers. */
export function compareVersions(left: string, right: string): number {
  let i = 0;
  let j = 0;
  while (i < left.length || j < right.length) {
    while ((i < left.length && !/\d/.test(left.charAt(i))) || (j < right.length && !/\d/.test(right.charAt(j)))) {
      const order = rank(left, i) - rank(right, j);
      if (order !== 0) return order;
      i++;
      j++;
    }
    const a = /^\d*/.exec(left.slice(i))?.[0] ?? '';
    const b = /^\d*/.exec(right.slice(j))?.[0] ?? '';
    const order = Number(a) - Number(b);
    if (order !== 0) return order;
    i += a.length;
    j += b.length;
  }
  return left < right ? -1 : left > right ? 1 : 0;
}
