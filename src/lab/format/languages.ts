import type { Translated } from '../../text/translated';
import type { LabFiles } from './files';
import type { Path } from './reading/source';

/** A lab may be written in one language, which is then shown to everyone. */

const TRANSLATED_FIELDS = ['title', 'text', 'otherwise', 'nudge', 'diagnosis'];

export const isTranslatedField = (path: Path): boolean => TRANSLATED_FIELDS.includes(String(path.at(-1)));

export const asTranslated = (text: string | Translated): Translated =>
  typeof text === 'string' ? { ko: text, en: text } : text;

/** The Markdown for readers of a language: their own, or else the other. */
export function textFor(files: LabFiles, language: keyof Translated, prefix = ''): string {
  return [language, 'ko', 'en'].map((each) => files[`${prefix}${each}.md`]).find((text) => text?.trim()) ?? '';
}

/** Two sentences in a row. */
export const joined = (first: Translated, second: Translated): Translated => ({
  ko: `${first.ko} ${second.ko}`,
  en: `${first.en} ${second.en}`,
});
