import type { Catalog } from '../../../text/translated';

const en = {
  loadingProgress: 'Loading your progress',
  sections: 'Sections',
  workspace: 'Workspace',
};

const ko: typeof en = {
  loadingProgress: '진도를 불러오는 중',
  sections: '주요 메뉴',
  workspace: '작업 화면',
};

export const siteMessages: Catalog<typeof en> = { en, ko };
