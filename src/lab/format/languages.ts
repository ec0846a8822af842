import type { Language } from '../../text/translated';
import type { LabFiles } from './files';
import type { Path } from './reading/source';

/** A lab may be written in one language, which is then shown to everyone. */

const TRANSLATED_FIELDS = ['title', 'text', 'otherwise', 'nudge', 'diagnosis'];

export const isTranslatedField = (path: Path): boolean => TRANSLATED_FIELDS.includes(String(path.at(-1)));

/** The Markdown for readers of a language: their own, or else the other. */
export function textFor(files: LabFiles, language: Language, prefix = ''): string {
  return [language, 'ko', 'en'].map((each) => files[`${prefix}${each}.md`]).find((text) => text?.trim()) ?? '';
}
