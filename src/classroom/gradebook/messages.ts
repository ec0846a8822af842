import { type Catalog, inBoth, type Translated } from '../../text/translated';

const ROWS_SHOWN = 20;
const ROW_LENGTH = 120;

function listOf(rows: readonly string[]): string {
  const more = rows.length > ROWS_SHOWN ? [`… (+${rows.length - ROWS_SHOWN})`] : [];
  const shown = [...rows.slice(0, ROWS_SHOWN).map((row) => row.slice(0, ROW_LENGTH)), ...more];
  return shown.map((row) => `  ${row}`).join('\n');
}

const en = {
  id: 'ID',
  email: 'Email',
  completed: 'Completed',
  total: 'Total points',
  comment: 'Comment',
  changeColumns: ['Time', 'Name', 'ID', 'Lab', 'Before', 'After', 'Reason'],
  changeUndone: 'Change undone',
  absent: 'Absent',
  nothing: 'Nothing handed in',
  held: 'An exam result without a sitting is not counted',
  heldFor: (exam: string) => `${exam}: A result without a sitting is not counted`,
  unlisted: 'Not on the roster',
  namesake: 'Shares this name with another row',
  formerly: (names: string) => `Formerly listed as ${names}`,
  merged: (count: number) => `Results from ${count} browsers or names`,
  best: 'The best of several results counts.',
  alsoRefused: 'Another result was refused or not verified.',
  atLeast: (points: number, of: number) => `Another result has earned ${points} / ${of}.`,
  ungraded: 'A result has not been graded yet.',
  notCounted: 'This lab is not in the course, so the totals leave it out.',
  unread: 'Not all results had been read, so grades may be missing or too low',
  offline: 'The class server didn’t answer, and may have later results',
  unknownLab: 'This lab is neither built in nor in the course.',
  skipped: (rows: readonly string[]) => `These rows of the roster were not read as students:\n${listOf(rows)}`,
  problems: {
    unreadable: 'The roster can’t be read. Save it as CSV or .xlsx, with at most 5 MB.',
    encoding: 'The roster’s encoding may be Korean (CP949) or Western (Windows-1252). Save it as CSV UTF-8 or .xlsx.',
    controlCharacter:
      'The roster contains a NUL or another control character, so it is damaged or isn’t text. Open it in a spreadsheet, and save it as CSV UTF-8 or .xlsx.',
    damagedRoster: 'The roster’s file is damaged or incomplete. Download or save it again.',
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
  changeColumns: ['시각', '이름', '학번', '실습', '변경 전', '변경 후', '사유'],
  changeUndone: '변경 취소',
  absent: '결석',
  nothing: '제출 없음',
  held: '응시 기록 없이 받은 시험 결과는 반영되지 않음',
  heldFor: (exam) => `${exam}: 응시 기록 없이 받은 결과는 반영되지 않음`,
  unlisted: '명단에 없음',
  namesake: '같은 이름의 행이 있음',
  formerly: (names) => `이전 명단의 이름: ${names}`,
  merged: (count) => `브라우저 또는 이름 ${count}개의 결과를 합침`,
  best: '여러 결과 중 가장 좋은 것을 집계했습니다.',
  alsoRefused: '다른 결과는 인정되지 않았거나 검증되지 않았습니다.',
  atLeast: (points, of) => `다른 결과에서 확인된 점수는 ${points} / ${of}입니다.`,
  ungraded: '아직 채점하지 않은 결과가 있습니다.',
  notCounted: '과정에 없는 실습이므로 총점에 넣지 않았습니다.',
  unread: '아직 읽지 못한 결과가 있어 점수가 빠졌거나 실제보다 낮을 수 있음',
  offline: '수업 서버가 응답하지 않아 이후의 결과가 빠졌을 수 있음',
  unknownLab: '내장 실습에도 과정에도 없는 실습입니다.',
  skipped: (rows) => `명단에서 다음 행은 학생으로 읽지 않았습니다.\n${listOf(rows)}`,
  problems: {
    unreadable: '명단을 읽을 수 없습니다. 5 MB 이하의 CSV 또는 .xlsx 파일로 저장하십시오.',
    encoding:
      '명단의 인코딩이 한국어(CP949)인지 서유럽어(Windows-1252)인지 알 수 없습니다. CSV UTF-8이나 .xlsx로 저장하십시오.',
    controlCharacter:
      '명단에 NUL 같은 제어 문자가 있습니다. 손상되었거나 텍스트가 아닌 파일입니다. 스프레드시트에서 열어 CSV UTF-8이나 .xlsx로 저장하십시오.',
    damagedRoster: '명단 파일이 손상되었거나 잘렸습니다. 다시 내려받거나 저장하십시오.',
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
