import type { Language } from '../text/translated';
import { GLOSSARY } from './glossary';

/** Markdown in which a link would be wrong or distracting: code, headings, existing links, and terms being defined in bold. */
const UNLINKED = '```[^]*?```|`[^`]*`|^#.*$|\\*\\*[^*]*\\*\\*|\\[[^\\]]*\\]\\([^)]*\\)';

/** Terms that are in every other sentence, or that are also everyday words. */
const TOO_COMMON = new Set(['machine', 'lab', 'partition']);

const TERMS = GLOSSARY.filter(({ id }) => !TOO_COMMON.has(id));

const isKorean = (name: string) => /[가-힣]/.test(name);

/** The names share two groups, since a group for each takes long enough to delay a chapter. */
function patternOf(language: Language): string {
  // Longer names come first, so that "quorum device" isn't taken for "quorum".
  const names = TERMS.map(({ name }) => name[language]).sort((a, b) => b.length - a.length);
  const korean = names.filter(isKorean).join('|') || '(?!)';
  const english = names.filter((name) => !isKorean(name)).join('|');

  // Korean particles attach directly to a word, and English words may be plural.
  return `${UNLINKED}|(?<![가-힣])(${korean})|(?<![\\w/.-])(${english})s?(?![\\w/-])`;
}

const PATTERNS = { en: new RegExp(patternOf('en'), 'gim'), ko: new RegExp(patternOf('ko'), 'gim') };

/**
 * Returns a function that links glossary terms in Markdown. Across its calls, each term is linked only where it first
 * appears.
 */
export function termLinker(language: Language): (markdown: string) => string {
  const unlinked = new Map(TERMS.map(({ id, name }) => [name[language].toLowerCase(), id]));

  return (markdown) =>
    markdown.replace(PATTERNS[language], (text, korean?: string, english?: string) => {
      const name = (korean ?? english ?? '').toLowerCase();
      const id = unlinked.get(name);
      return unlinked.delete(name) ? `[${text}](#course=glossary/${id})` : text;
    });
}
