/** Small helpers for searching texts. */

import type { Language } from '../text/translated';

export const languageIn = (text: string): Language => (/\p{Script=Hangul}/u.test(text) ? 'ko' : 'en');

export const unique = <Item>(items: Iterable<Item>): Item[] => [...new Set(items)];

/** What the first group that took part has caught, for each match in some texts. */
export const captures = (texts: string | readonly string[], pattern: RegExp): string[] =>
  [texts]
    .flat()
    .flatMap((text) => [...text.matchAll(pattern)].map((match) => match.slice(1).find(Boolean) ?? match[0]));

export const sentencesIn = (prose: string): string[] => prose.split(/(?<=[.!?;])\s+|\n\s*(?:\n|(?=[-*|#]|\d+[.)] ))/);

export const isMentioned = (text: string, name: string): boolean =>
  new RegExp(`(?<![\\w-])${RegExp.escape(name)}(?![\\w-])`, 'i').test(text);
