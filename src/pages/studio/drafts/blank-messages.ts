import type { Catalog } from '../../../text/translated';

const en = {
  title: 'A new lab',
};

const ko: typeof en = {
  title: '새 실습',
};

export const blankMessages: Catalog<typeof en> = { en, ko };
