import type { Catalog } from '../../text/translated';

const en = {
  title: 'Licenses',
};

const ko: typeof en = {
  title: '라이선스',
};

export const licenseMessages: Catalog<typeof en> = { en, ko };
