import type { Catalog } from '../../../text/translated';

const en = {
  loadingProgress: 'Loading your progress',
  terminal: 'Terminal',
};

const ko: typeof en = {
  loadingProgress: '진도를 불러오는 중',
  terminal: '터미널',
};

export const siteMessages: Catalog<typeof en> = { en, ko };
