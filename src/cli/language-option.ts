import { isLanguage, type Language } from '../text/translated';
import { CliError } from './cli-error';

export const LANGUAGE = { language: { type: 'string', default: 'en' } } as const;

export function languageOf(word: string): Language {
  if (!isLanguage(word)) throw new CliError(`--language takes ko or en, not "${word}"`);
  return word;
}
