import type { Catalog } from '../../../text/translated';

const en = {
  title: 'Manual',
  tutorials: 'Getting started',
  contents: 'Contents',
  students: 'Students’ guides',
  guides: 'Instructors’ guides',
  reference: 'Reference',
  close: 'Close the manual',
  noSuchPage: 'The manual has no such page',
};

const ko: typeof en = {
  title: '설명서',
  tutorials: '시작하기',
  contents: '목차',
  students: '학생용 안내',
  guides: '강사용 안내 (영문)',
  reference: '레퍼런스 (영문)',
  close: '설명서 닫기',
  noSuchPage: '설명서에 없는 페이지입니다',
};

export const manualMessages: Catalog<typeof en> = { en, ko };
