import { type Catalog, inBoth, type Translated } from '../../text/translated';

const en = {
  id: 'ID',
  email: 'Email',
  completed: 'Completed',
  total: 'Total points',
  comment: 'Comment',
  absent: 'Absent',
  nothing: 'Nothing handed in',
  unlisted: 'Not on the roster',
  namesake: 'Shares this name with another row',
  merged: (count: number) => `Results from ${count} browsers or names`,
  best: 'The best result counts; a later one earned less.',
  alsoRefused: 'A later result was refused or not verified.',
  atLeast: (points: number, of: number) => `Another result has earned ${points} / ${of}.`,
  unknownLab: 'This lab is neither built in nor in the course.',
  problems: {
    unreadable: 'The roster can’t be read. Save it as CSV or .xlsx, with at most 5 MB.',
    quotes: 'The roster has a quotation mark that is never closed.',
    header: 'The roster’s column of names can’t be identified. Put the heading “Name” above it.',
    empty: 'The roster has no students.',
    long: 'The roster has more than 2,000 students.',
    backup: 'This is not a gradebook backup, or it is damaged.',
    release: 'This backup needs a newer release of Quorate.',
  },
};

const ko: typeof en = {
  id: '학번',
  email: '이메일',
  completed: '완료 수',
  total: '총점',
  comment: '메모',
  absent: '결석',
  nothing: '제출 없음',
  unlisted: '명단에 없음',
  namesake: '같은 이름의 행이 있음',
  merged: (count) => `브라우저 또는 이름 ${count}개의 결과를 합침`,
  best: '가장 좋은 결과를 집계했으며, 나중에 낸 결과는 이보다 낮습니다.',
  alsoRefused: '나중에 낸 결과는 인정되지 않았거나 검증되지 않았습니다.',
  atLeast: (points, of) => `다른 결과에서 확인된 점수는 ${points} / ${of}입니다.`,
  unknownLab: '내장 실습에도 과정에도 없는 실습입니다.',
  problems: {
    unreadable: '명단을 읽을 수 없습니다. 5 MB 이하의 CSV 또는 .xlsx 파일로 저장하십시오.',
    quotes: '명단에 닫히지 않은 따옴표가 있습니다.',
    header: '명단에서 이름 열을 찾을 수 없습니다. 이름 열의 맨 위에 “이름”이라고 적으십시오.',
    empty: '명단에 학생이 없습니다.',
    long: '명단의 학생이 2,000명을 넘습니다.',
    backup: '성적표 백업이 아니거나 손상된 파일입니다.',
    release: '이 백업에는 더 새로운 버전의 Quorate가 필요합니다.',
  },
};

export const gradebookMessages: Catalog<typeof en> = { en, ko };

/** A roster or a backup can't be read. */
export class GradebookError extends Error {
  readonly text: Translated;

  constructor(problem: keyof typeof en.problems) {
    super(en.problems[problem]);
    this.text = inBoth((language) => gradebookMessages[language].problems[problem]);
  }
}
