import type { Catalog } from '../../text/translated';

const en = {
  name: 'English',
  short: 'EN',
};

const ko: typeof en = {
  name: '한국어',
  short: '한',
};

/** Each language’s name for itself. */
export const languageMessages: Catalog<typeof en> = { en, ko };
