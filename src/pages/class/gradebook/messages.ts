import { gradebookMessages } from '../../../classroom/gradebook/messages';
import type { Catalog } from '../../../text/translated';

const en = {
  ...gradebookMessages.en,
  roster: 'Roster…',
  backup: 'Save backup',
  partialBackup: 'The class server didn’t answer, so the backup has only the results that this browser had received.',
  restore: 'Restore backup…',
  empty:
    'Drop the students’ work files or results here, for any labs. Add a roster (CSV or .xlsx) to see who is absent.',
  grading: (count: number) => `Results to grade: ${count}`,
  unknown: (labs: string) => `To grade these labs, add them to the course or open them under “By lab”: ${labs}`,
  dismiss: 'Remove these files',
  outside: 'Outside the course',
  assign: (name: string, count: number) => `The results handed in as “${name}” (${count}) belong to`,
  byName: 'the student of that name',
  ownRow: 'a separate student',
  listed: 'roster',
  served: 'Students who have joined the class get this course, and each change, automatically. Solutions are left out.',
};

const ko: typeof en = {
  ...gradebookMessages.ko,
  roster: '명단…',
  backup: '백업 저장',
  partialBackup: '수업 서버가 응답하지 않아 이 브라우저가 받은 결과만 백업했습니다.',
  restore: '백업 복원…',
  empty:
    '학생들의 작업 파일이나 결과를 실습 구분 없이 여기에 놓으십시오. 명단(CSV 또는 .xlsx)을 추가하면 결석자도 표시됩니다.',
  grading: (count) => `채점할 결과 ${count}개`,
  unknown: (labs) => `다음 실습을 채점하려면 과정에 추가하거나 “실습별”에서 여십시오: ${labs}`,
  dismiss: '이 파일들 제외',
  outside: '과정 외',
  assign: (name, count) => `“${name}” 이름으로 제출된 결과 ${count}개를 집계할 학생`,
  byName: '이름이 같은 학생',
  ownRow: '별도의 학생',
  listed: '명단',
  served: '수업에 참여한 학생에게 이 과정과 변경 사항이 자동으로 전달됩니다. 풀이는 제외됩니다.',
};

export const bookMessages: Catalog<typeof en> = { en, ko };
