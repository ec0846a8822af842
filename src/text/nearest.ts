/** The name that was probably meant; undefined when none is close. */
export function nearest(word: string, names: readonly string[]): string | undefined {
  const reach = word.length < 4 ? 1 : word.length < 9 ? 2 : 3;
  return names
    .filter((name) => word.length < 100 && Math.abs(name.length - word.length) <= reach)
    .map((name) => ({ name, edits: distance(word.toLowerCase(), name.toLowerCase()) }))
    .filter(({ edits }) => edits <= reach)
    .sort((a, b) => a.edits - b.edits)[0]?.name;
}

/** Levenshtein distance. */
export function distance(from: string, to: string): number {
  let row = Array.from({ length: to.length + 1 }, (_, at) => at);
  for (const [down, letter] of [...from].entries()) {
    const next = [down + 1];
    for (let at = 0; at < to.length; at++) {
      const replaced = (row[at] as number) + (letter === to[at] ? 0 : 1);
      next.push(Math.min(replaced, (row[at + 1] as number) + 1, (next[at] as number) + 1));
    }
    row = next;
  }
  return row.at(-1) as number;
}
