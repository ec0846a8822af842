import type { Catalog } from '../../../text/translated';

const en = {
  sections: 'Sections',
  workspace: 'Workspace',
};

const ko: typeof en = {
  sections: '주요 메뉴',
  workspace: '작업 화면',
};

export const siteMessages: Catalog<typeof en> = { en, ko };
