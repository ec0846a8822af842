import type { Catalog } from '../../../text/translated';

const en = {
  reveal: 'Reveal',
};

const ko: typeof en = {
  reveal: '설명 공개',
};

export const revealMessages: Catalog<typeof en> = { en, ko };
