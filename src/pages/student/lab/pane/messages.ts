import type { Catalog } from '../../../../text/translated';

const en = {
  close: 'Close',
};

const ko: typeof en = {
  close: '닫기',
};

export const paneMessages: Catalog<typeof en> = { en, ko };
