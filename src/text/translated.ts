export const LANGUAGES = ['ko', 'en'] as const;

export type Language = (typeof LANGUAGES)[number];

/**
 * A module's messages in every language. Declare it as `Catalog<typeof en>`, so that the compiler rejects a Korean
 * translation with a missing key.
 */
export type Catalog<Messages> = Readonly<Record<Language, Messages>>;

/** One text in every language, for data and for code that doesn't know its reader's language. */
export type Translated = Catalog<string>;

export const isLanguage = (word: string): word is Language => LANGUAGES.some((language) => language === word);

/** Builds a text once for each language, from a catalog or from other texts. */
export const inBoth = (text: (language: Language) => string): Translated => ({ ko: text('ko'), en: text('en') });

/** A plain string, such as a name or a tool's output, is the same in every language. */
export const asTranslated = (text: string | Translated): Translated =>
  typeof text === 'string' ? { ko: text, en: text } : text;

/** A Korean sentence that ends in a list of names is written without the full stop that its English has. */
const withFullStop = ({ ko, en }: Translated): Translated => ({
  ko: en.endsWith('.') ? ko.replace(/\w$/, '$&.') : ko,
  en,
});

/** Sentences in a row. */
export function joined(...sentences: readonly Translated[]): Translated {
  const closed = sentences.map((sentence, at) => (at < sentences.length - 1 ? withFullStop(sentence) : sentence));
  return inBoth((language) => closed.map((sentence) => sentence[language]).join(' '));
}
