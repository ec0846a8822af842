import type { Catalog } from '../../../text/translated';

const en = {
  afterAWeek:
    'Safari, and every browser on an iPhone or iPad, may delete your saved work after 7 days without a visit.',
  advice: {
    student: 'Download a backup before you leave.',
    studio: 'Save the lab as a zip before you leave.',
    class: 'Export the CSV, and keep the students’ files.',
  },
};

const ko: typeof en = {
  afterAWeek: 'Safari와 iPhone·iPad의 브라우저는 7일 동안 방문하지 않은 사이트의 작업 내용을 삭제할 수 있습니다.',
  advice: {
    student: '마치기 전에 백업 파일을 받아 두십시오.',
    studio: '마치기 전에 실습을 zip으로 저장해 두십시오.',
    class: 'CSV를 내보내고 학생들의 파일을 보관해 두십시오.',
  },
};

export const storageMessages: Catalog<typeof en> = { en, ko };
