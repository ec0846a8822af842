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
  unknown: (labs: string) => `To grade these labs, add them to the course or open them under “By lab”: ${labs}`,
  dismiss: 'Remove these files',
  outside: 'Outside the course',
  assign: (name: string, count: number) => `The results handed in as “${name}” (${count}) belong to`,
  byName: 'the student of that name',
  ownRow: 'a separate student',
  listed: 'roster',
  served: 'Students who have joined the class get this course, and each change, automatically. Solutions are left out.',
  review: {
    title: 'Before this change goes out',
    goals: (lab: string) =>
      `${lab}: the goals change. Students keep their machines. Each result gets the better of its old and its new grade.`,
    regraded: (lab: string) =>
      `${lab}: the goals change. Students keep their machines. You have chosen Regrade, so only the new goals count.`,
    start: (lab: string) =>
      `${lab}: the start changes, so students begin again when they next open it. Their results keep their grades.`,
    removed: (lab: string) => `${lab} leaves the course. Its results keep their grades, but the totals leave them out.`,
    none: 'No grade changes.',
    changes: 'Grades that would change',
    apply: 'Change the course',
  },
};

const ko: typeof en = {
  ...gradebookMessages.ko,
  roster: '명단…',
  backup: '백업 저장',
  partialBackup: '수업 서버가 응답하지 않아 이 브라우저가 받은 결과만 백업했습니다.',
  restore: '백업 복원…',
  empty:
    '학생들의 작업 파일이나 결과를 실습 구분 없이 여기에 놓으십시오. 명단(CSV 또는 .xlsx)을 추가하면 결석자도 표시됩니다.',
  unknown: (labs) => `다음 실습을 채점하려면 과정에 추가하거나 “실습별”에서 여십시오: ${labs}`,
  dismiss: '이 파일들 제외',
  outside: '과정 외',
  assign: (name, count) => `“${name}” 이름으로 제출된 결과 ${count}개를 집계할 학생`,
  byName: '이름이 같은 학생',
  ownRow: '별도의 학생',
  listed: '명단',
  served: '수업에 참여한 학생에게 이 과정과 변경 사항이 자동으로 전달됩니다. 풀이는 제외됩니다.',
  review: {
    title: '변경 사항을 전달하기 전에',
    goals: (lab) =>
      `${lab}: 목표가 바뀝니다. 학생의 머신은 그대로 유지되며, 각 결과에는 이전 점수와 새 점수 중 더 좋은 쪽을 줍니다.`,
    regraded: (lab) =>
      `${lab}: 목표가 바뀝니다. 학생의 머신은 그대로 유지됩니다. 다시 채점을 선택했으므로 새 목표로만 채점합니다.`,
    start: (lab) =>
      `${lab}: 시작 상태가 바뀌므로 학생이 이 실습을 다시 열면 처음부터 시작합니다. 이미 낸 결과의 점수는 유지됩니다.`,
    removed: (lab) => `${lab}: 과정에서 빠집니다. 결과의 점수는 유지되지만 총점에는 들어가지 않습니다.`,
    none: '바뀌는 점수가 없습니다.',
    changes: '바뀌게 될 점수',
    apply: '과정 변경',
  },
};

export const bookMessages: Catalog<typeof en> = { en, ko };
