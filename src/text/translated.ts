export type Language = 'ko' | 'en';

/** A text for users, in every language. */
export type Translated = Readonly<Record<Language, string>>;
