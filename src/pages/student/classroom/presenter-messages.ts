import type { Catalog, Translated } from '../../../text/translated';

export const PRESENTER_MODE: Translated = { en: 'Presenter mode', ko: '발표 모드' };

const en = {
  reveal: 'Reveal',
};

const ko: typeof en = {
  reveal: '설명 공개',
};

export const revealMessages: Catalog<typeof en> = { en, ko };
