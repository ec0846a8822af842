/** What word processors and slides put in the place of what was typed. */
const TYPOGRAPHY: readonly (readonly [character: RegExp, typed: string])[] = [
  [/[\u00a0\u2002-\u200a\u202f\u3000]/g, ' '],
  [/[\u200b\ufeff]/g, ''],
  // Of two hyphens, only one may have been replaced.
  [/(?<![^\s])(?:[\u2013\u2014][-\u2010-\u2015\u2212]|-[\u2013\u2014])/g, '--'],
  // Two hyphens become one dash; a dash before a single letter was one.
  [/(?<![^\s])[\u2013\u2014](?=\p{L}(?:\s|$))/gu, '-'],
  [/(?<![^\s])[\u2013\u2014]/g, '--'],
  [/[\u2010-\u2015\u2212]/g, '-'],
  [/[\u2018\u2019\u201a\u2032]/g, "'"],
  [/[\u201c\u201d\u201e\u2033]/g, '"'],
  [/\u2026/g, '...'],
];

/** The line that was meant by one that was copied from a slide; null where nothing in it is typography. */
export function plainFromSlide(line: string): string | null {
  const plain = TYPOGRAPHY.reduce((text, [character, typed]) => text.replace(character, typed), line);
  return plain === line ? null : plain;
}
