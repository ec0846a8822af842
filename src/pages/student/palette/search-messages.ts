import type { Catalog } from '../../../text/translated';

const en = {
  destinations: {
    skills: 'Your skills and progress',
    session: 'Review in a ten-minute session',
    work: 'Save all my work, or open saved work',
    stress: 'Stress test',
    debrief: 'Debrief',
    checkpoints: 'Classroom checkpoints',
    classDrills: 'Drills for a class',
    presenter: 'Presenter mode',
    studio: 'Studio: write a lab',
    class: 'Class: results, LMS, sheets',
  },
  groups: {
    term: 'Glossary',
    chapter: 'Chapter',
    lab: 'Lab',
    practice: 'Practice',
    command: 'Type in the terminal',
  },
  checkpoint: (title: string) => `Checkpoint: ${title}`,
};

const ko: typeof en = {
  destinations: {
    skills: '내 역량과 진도',
    session: '10분 복습',
    work: '내 작업 모두 저장, 저장한 작업 열기',
    stress: '스트레스 테스트',
    debrief: '해설',
    checkpoints: '수업 체크포인트',
    classDrills: '수업용 드릴',
    presenter: '발표 모드',
    studio: '스튜디오: 실습 만들기',
    class: '수업: 결과, LMS, 실습지',
  },
  groups: {
    term: '용어집',
    chapter: '과정',
    lab: '실습',
    practice: '연습',
    command: '터미널에 입력',
  },
  checkpoint: (title) => `체크포인트: ${title}`,
};

/** Names of the items that are searched in both languages at once. */
export const searchMessages: Catalog<typeof en> = { en, ko };

/** Other words that find an item, whichever language is selected. */
export const KEYWORDS = {
  help: ['help', '도움말'],
  language: { ko: ['Korean', 'language', '언어'], en: ['영어', 'language', '언어'] },
};
