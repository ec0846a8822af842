import type { Catalog } from '../../../text/translated';

const en = {
  open: 'Manual',
  title: 'Manual for instructors',
  contents: 'Contents',
  guides: 'Guides',
  reference: 'Reference',
  back: 'Back',
};

const ko: typeof en = {
  open: '설명서',
  title: '강사용 설명서 (영문)',
  contents: '목차',
  guides: '안내',
  reference: '레퍼런스',
  back: '뒤로',
};

export const manualMessages: Catalog<typeof en> = { en, ko };
