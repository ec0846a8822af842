import { entryOf } from '../../kernel/records';
import { asTranslated, LANGUAGES, type Language, type Translated } from '../../text/translated';
import type { LabFiles } from './files';
import type { Path } from './reading/source';

/** A lab may be written in one language, which is then shown to everyone. */

const TRANSLATED_FIELDS = ['title', 'text', 'otherwise', 'nudge', 'diagnosis'];

export const isTranslatedField = (path: Path): boolean => TRANSLATED_FIELDS.includes(String(path.at(-1)));

const otherOf = (language: Language): Language => LANGUAGES.find((other) => other !== language) as Language;

/** The title of a lab that the studio has just created. */
export const BLANK_TITLE: Translated = { ko: '새 실습', en: 'A new lab' };

const templateTexts = import.meta.glob<string>('../../../content/templates/*/{ko,en}.md', {
  query: '?raw',
  import: 'default',
  eager: true,
});

const wordsOf = (text = '') => text.split(/\s+/).filter(Boolean);

/** Whether a language's text is still that of an empty lab or a template, while the other has become the author's. */
export function isUntouched(files: LabFiles, language: Language): boolean {
  const [own = '', other = ''] = [language, otherOf(language)].map((each) => files[`${each}.md`]?.trim());
  const isBlank = (text: string) => LANGUAGES.some((each) => text === `# ${BLANK_TITLE[each]}`);
  if (other === '' || isBlank(other)) return false;
  if (isBlank(own)) return true;
  return Object.entries(templateTexts).some(([path, text]) => {
    if (!path.endsWith(`${language}.md`) || wordsOf(text).join() !== wordsOf(own).join()) return false;
    // A small edit leaves the translation good enough.
    const original = wordsOf(entryOf(templateTexts, path.replace(/\w+\.md$/, `${otherOf(language)}.md`)));
    const words = wordsOf(other);
    return words.filter((word) => original.includes(word)).length < 0.75 * words.length;
  });
}

/** The Markdown for readers of a language: their own, or else the other. */
export function textFor(files: LabFiles, language: Language, prefix = ''): string {
  const first = prefix === '' && isUntouched(files, language) ? otherOf(language) : language;
  return [first, 'ko', 'en'].map((each) => files[`${prefix}${each}.md`]).find((text) => text?.trim()) ?? '';
}

/** A title that was written in only one language is shown in both. */
export function shownTitle(title: Translated): Translated {
  const [written, ...others] = LANGUAGES.filter((language) => title[language] !== BLANK_TITLE[language]);
  return written && others.length === 0 ? asTranslated(title[written]) : title;
}
