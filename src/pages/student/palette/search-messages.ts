import type { Catalog } from '../../../text/translated';

const en = {
  destinations: {
    work: 'Save all my work, or open a backup',
    stress: 'Stress test',
    classDrills: 'Drills for a class',
    studio: 'Studio: write a lab',
    class: 'Class: results, LMS, sheets',
  },
  groups: {
    term: 'Glossary',
    chapter: 'Chapter',
    slides: 'Slides, 2025 edition',
    lab: 'Lab',
    sandbox: 'Sandbox',
    command: 'Type in the terminal',
  },
  syntax: 'Shows the syntax of this command.',
  errataOn: (page: number) => `Errata for PDF page ${page}`,
  labOn: (page: number) => `The lab on PDF page ${page}`,
  checkpoint: (title: string) => `Checkpoint: ${title}`,
};

const ko: typeof en = {
  destinations: {
    work: '내 작업 모두 저장, 백업 파일 열기',
    stress: '스트레스 테스트',
    classDrills: '수업용 드릴',
    studio: '스튜디오: 실습 만들기',
    class: '수업: 결과, LMS, 실습지',
  },
  groups: {
    term: '용어집',
    chapter: '장',
    slides: '2025년판 슬라이드',
    lab: '실습',
    sandbox: '샌드박스',
    command: '터미널에 입력',
  },
  syntax: '이 명령의 사용법을 보여 줍니다.',
  errataOn: (page) => `PDF ${page}쪽의 정오표`,
  labOn: (page) => `PDF ${page}쪽의 실습`,
  checkpoint: (title) => `체크포인트: ${title}`,
};

/** Names of the items that are searched in both languages at once. */
export const searchMessages: Catalog<typeof en> = { en, ko };

/** Other words that find an item, whichever language is selected. */
export const KEYWORDS = {
  help: ['help', '도움말'],
  steppedLab: [
    'follow the lecture slides',
    'classroom checkpoints',
    'catch up',
    '강의 슬라이드 따라가기',
    '수업 체크포인트',
    '따라잡기',
  ],
  language: { ko: ['Korean', 'language', '언어'], en: ['영어', 'language', '언어'] },
};

/** What a user may call each page, including its names in earlier releases. */
export const PAGE_KEYWORDS = {
  catalogue: [
    'progress',
    'weak points',
    'lecture slides',
    'your skills',
    'all chapters and labs',
    '진도',
    '약점',
    '강의 슬라이드',
    '내 역량',
    '실습 목록',
  ],
  track: ['track', '트랙'],
  session: ['review', 'quiz', 'ten-minute session', '10분 복습'],
  practice: ['test yourself', '실력 점검'],
  task: ['build', 'request', '구축', '요청'],
  drill: ['repair', 'broken', 'troubleshooting', '수리', '고장', '문제 해결', '트러블슈팅'],
  exam: ['practical exam', 'mock exam', 'certification', '실기 시험', '모의시험', '자격증'],
  sandbox: ['experiment', 'playground', 'running clusters', '실험', '실행 중인 클러스터'],
  machines: ['your own machines', 'paste a guide', '내 머신 만들기', '가이드'],
  incident: ['your own incident', 'logs', 'crm_report', 'pe-input', 'cib.xml', '내 장애 열기', '로그', '보고서'],
};
