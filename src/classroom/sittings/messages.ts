import type { Catalog } from '../../text/translated';

const signed = (number: number) => (number > 0 ? `+${number}` : `${number}`);

const en = {
  sittingColumns: ['Exam', 'Name', 'ID', 'Sitting', 'Began', 'Deadline', 'Ended', 'State', 'Points', 'Out of', 'Notes'],
  changeColumns: ['Time', 'Student', 'Change'],
  states: {
    unbegun: 'Not begun',
    running: 'In progress',
    student: 'Finished',
    deadline: 'Time ran out',
    instructor: 'Collected',
  },
  late: 'Late input, not counted',
  lateCounted: 'Late input counted',
  forked: 'Different work from two pages',
  ungraded: 'Not graded yet',
  held: (count: number) => `Results without a sitting, not counted: ${count}`,
  begunEarlier: 'Began before the upgrade, timed by the browser',
  everybody: 'Everybody',
  minutes: (minutes: number) => `${minutes} min`,
  opens: (time: string) => `opens ${time}`,
  closes: (time: string) => `closes ${time}`,
  sittings: (count: number) => (count === 1 ? '1 sitting' : `${count} sittings`),
  settings: 'Settings',
  extraTime: (minutes: number) => `Extra time ${signed(minutes)} min`,
  released: 'Reviews released',
  withheld: 'Reviews hidden',
  allowed: (number: number) => `Sitting ${number} allowed`,
  reopened: (number: number, minutes: number) => `Sitting ${number} reopened for ${minutes} min`,
  counted: (number: number, version: string) => `Sitting ${number}, chosen for grading: ${version}`,
  version: (page: number, isLate: boolean) =>
    `Page ${page}, ${isLate ? 'with late input' : 'input that arrived in time'}`,
  accepted: 'Results without a sitting counted',
  gradeSet: (points: number, of: number) => `Grade set to ${points} / ${of}`,
  gradeRestored: 'Grade change undone',
};

const ko: typeof en = {
  sittingColumns: ['시험', '이름', '학번', '회차', '시작', '제한 시각', '종료', '상태', '점수', '만점', '비고'],
  changeColumns: ['시각', '학생', '변경 내용'],
  states: {
    unbegun: '미응시',
    running: '응시 중',
    student: '제출함',
    deadline: '시간 종료',
    instructor: '회수함',
  },
  late: '늦게 도착한 입력 미반영',
  lateCounted: '늦게 도착한 입력 반영',
  forked: '두 페이지의 작업이 서로 다름',
  ungraded: '아직 채점되지 않음',
  held: (count) => `응시 기록 없는 결과 ${count}개 미반영`,
  begunEarlier: '업그레이드 전에 시작하여 브라우저가 시간 측정',
  everybody: '전체',
  minutes: (minutes) => `${minutes}분`,
  opens: (time) => `${time} 시작`,
  closes: (time) => `${time} 마감`,
  sittings: (count) => `응시 기회 ${count}회`,
  settings: '설정',
  extraTime: (minutes) => `추가 시간 ${signed(minutes)}분`,
  released: '해설 공개',
  withheld: '해설 비공개',
  allowed: (number) => `${number}회차 응시 허용`,
  reopened: (number, minutes) => `${number}회차를 ${minutes}분 동안 다시 열기`,
  counted: (number, version) => `${number}회차 채점 대상: ${version}`,
  version: (page, isLate) => `페이지 ${page}, ${isLate ? '늦게 도착한 입력 포함' : '제시간에 도착한 입력'}`,
  accepted: '응시 기록 없는 결과 반영',
  gradeSet: (points, of) => `성적 변경 ${points} / ${of}`,
  gradeRestored: '성적 변경 취소',
};

export const sittingMessages: Catalog<typeof en> = { en, ko };
