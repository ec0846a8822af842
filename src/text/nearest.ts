import { distance } from 'fastest-levenshtein';

/** The name that was probably meant; undefined when none is close. */
export function nearest(word: string, names: readonly string[]): string | undefined {
  const reach = word.length < 4 ? 1 : word.length < 9 ? 2 : 3;
  return names
    .filter((name) => word.length < 100 && Math.abs(name.length - word.length) <= reach)
    .map((name) => ({ name, edits: distance(word.toLowerCase(), name.toLowerCase()) }))
    .filter(({ edits }) => edits <= reach)
    .sort((a, b) => a.edits - b.edits)[0]?.name;
}
