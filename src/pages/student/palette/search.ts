import type { Translated } from '../../../text/translated';

/** Something that the search dialog can find. */
export interface SearchItem {
  readonly title: Translated;
  readonly group: Translated;
  /** Other words to find it by, in any language. */
  readonly keywords?: readonly string[];
  /** A second line, such as a term's definition. */
  readonly detail?: Translated;
  /** Its paragraphs, which are searched only if no title or keyword matches. */
  readonly text?: () => readonly string[] | Promise<readonly string[]>;
  /** Its keyboard shortcut. */
  readonly keys?: string;
  readonly run: () => void;
}

/** Korean compounds and terms such as "split-brain" are written with and without a separator. */
const squeeze = (text: string): string => text.toLowerCase().replace(/[\s_-]+/g, '');

/** Lower is better. Null if the item doesn't match. */
function rankOf({ title, group, keywords = [] }: SearchItem, words: readonly string[]): number | null {
  const phrase = words.join('');
  const titles = [title.en, title.ko].map(squeeze);
  const others = keywords.map(squeeze);
  const haveEveryWord = (texts: readonly string[]) => words.every((word) => texts.some((text) => text.includes(word)));
  const rank = [
    titles.includes(phrase),
    others.includes(phrase),
    titles.some((text) => text.startsWith(phrase)),
    haveEveryWord(titles),
    haveEveryWord([...titles, ...others]),
    haveEveryWord([...titles, ...others, squeeze(group.en), squeeze(group.ko)]),
  ].indexOf(true);
  return rank === -1 ? null : rank;
}

/** The items that match every word of the query in either language, best first. Equal ones keep their order. */
export function search(items: readonly SearchItem[], query: string): SearchItem[] {
  const words = query.normalize().split(/\s+/).map(squeeze).filter(Boolean);
  if (words.length === 0) return [...items];
  return items
    .flatMap((item) => {
      const rank = rankOf(item, words);
      return rank === null ? [] : { item, rank };
    })
    .sort((a, b) => a.rank - b.rank)
    .map(({ item }) => item);
}
