import type { Catalog } from '../../../text/translated';

const en = {
  name: 'Your name',
  nameNote:
    'Enter it as on the class list. Your labs and drills are kept under this name, and another name starts them anew.',
  start: 'Start the course',
  workingAs: (name: string) => `Working as ${name}`,
  rename: 'Change the name',
  leave: 'Leave this course',
  leaveNote: 'Your work stays. Open the course’s link or zip to come back.',
  completed: (done: number, of: number) => `${done} of ${of} completed`,
  exercisesPassed: (passed: number, of: number) => `${passed} of ${of} passed`,
  builtIn: 'All built-in chapters and labs',
  next: 'Up next',
  challenge: 'Challenge',
  notKept: 'This browser can’t store the course. Open its link or zip again on your next visit.',
  refused: 'This course can’t be opened',
};

const ko: typeof en = {
  name: '이름',
  nameNote: '수강생 명단과 같게 입력하십시오. 실습과 드릴은 이 이름으로 보관되며, 이름을 바꾸면 새로 시작합니다.',
  start: '과정 시작',
  workingAs: (name) => `${name} 님으로 학습 중`,
  rename: '이름 바꾸기',
  leave: '이 과정에서 나가기',
  leaveNote: '작업 내용은 그대로 남습니다. 과정의 링크나 zip을 열면 돌아올 수 있습니다.',
  completed: (done, of) => `${of}개 중 ${done}개 완료`,
  exercisesPassed: (passed, of) => `${of}개 중 ${passed}개 통과`,
  builtIn: '내장 과정과 실습 목록',
  next: '다음 학습',
  challenge: '도전',
  notKept: '이 브라우저에는 과정을 저장할 수 없습니다. 다음에 올 때 링크나 zip을 다시 여십시오.',
  refused: '과정을 열 수 없습니다',
};

export const syllabusMessages: Catalog<typeof en> = { en, ko };
