import type { Catalog } from '../../../../text/translated';

const en = {
  close: 'Close',
  reveal: 'Reveal',
};

const ko: typeof en = {
  close: '닫기',
  reveal: '설명 공개',
};

export const paneMessages: Catalog<typeof en> = { en, ko };
