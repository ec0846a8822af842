import type { Catalog } from '../../../text/translated';

const en = {
  title: 'Manual',
  tutorials: 'Getting started',
  contents: 'Contents',
  students: 'Students’ guides',
  guides: 'Instructors’ guides',
  reference: 'Reference',
  back: 'Back',
};

const ko: typeof en = {
  title: '설명서',
  tutorials: '시작하기',
  contents: '목차',
  students: '학생용 안내',
  guides: '강사용 안내 (영문)',
  reference: '레퍼런스 (영문)',
  back: '뒤로',
};

export const manualMessages: Catalog<typeof en> = { en, ko };
