import type { Catalog } from '../../../text/translated';

const en = {
  finish: 'Hand in and leave',
  none: 'No LMS was found, so your score is not reported. Launch the lab from your LMS course.',
  otherLab: 'This is not the assigned lab, so your work here is not reported.',
  review: 'The lab is open in review mode, so your score is not reported.',
  working: 'Handing in…',
  fullScreen: 'Full screen',
  exitFullScreen: 'Exit full screen',
  reported: (grade: string) => `Score reported to the LMS: ${grade}.`,
  sent: (grade: string) => `Score sent to the LMS: ${grade}. It gave no receipt, so check your grade there.`,
  complete: 'complete',
  incomplete: 'not complete yet',
  notPassed: 'not passed',
  examRunning: 'Your work is sent to the LMS as you go. The exam’s clock keeps running if you leave.',
  examTooLong: 'The LMS has no room for your latest work. Finish the exam in this browser.',
  relaunch: 'Launch the exam once more from your LMS course, so that it records your pass.',
  mayHandIn: 'Hand in to complete the lab, or continue for more points.',
  otherWork: 'The LMS has work that this browser lacks. Opening it can be undone.',
  takeOver: 'Open that work',
  keep: 'Keep this work',
  codeTooLong: 'Your command history is too long for the LMS. Also send your instructor the file from Menu → Hand in.',
  refused: 'Not reported.',
  failed: (why: string) =>
    `The LMS has not accepted your score (${why}). Your work is saved in this browser. If this lasts, relaunch the lab from your LMS course.`,
  ended: 'You may close this window.',
};

const ko: typeof en = {
  finish: '제출하고 나가기',
  none: 'LMS를 찾지 못해 점수가 기록되지 않습니다. 강좌에서 실습을 여십시오.',
  otherLab: '과제로 받은 실습이 아니므로 여기서 한 작업은 기록되지 않습니다.',
  review: '복습 모드에서는 점수가 기록되지 않습니다.',
  working: '제출하고 있습니다…',
  fullScreen: '전체 화면',
  exitFullScreen: '전체 화면 종료',
  reported: (grade) => `LMS에 기록된 점수: ${grade}.`,
  sent: (grade) => `LMS로 보낸 점수: ${grade}. 수신 여부를 알 수 없으므로 LMS에서 성적을 확인하십시오.`,
  complete: '완료',
  incomplete: '미완료',
  notPassed: '불합격',
  examRunning: '작업은 수시로 LMS에 전송됩니다. 나가더라도 시험 시간은 계속 흐릅니다.',
  examTooLong: 'LMS의 저장 공간이 부족해 최근 작업을 저장하지 못했습니다. 이 브라우저에서 시험을 마치십시오.',
  relaunch: '합격이 기록되도록 강좌에서 시험을 한 번 더 여십시오.',
  mayHandIn: '제출하면 완료되며, 계속해서 점수를 더 얻을 수도 있습니다.',
  otherWork: '이 브라우저에 없는 작업이 LMS에 있습니다. 불러온 뒤에도 되돌릴 수 있습니다.',
  takeOver: 'LMS의 작업 불러오기',
  keep: '현재 작업 유지',
  codeTooLong: '실행 기록은 너무 길어 저장되지 않았습니다. 메뉴 → 결과 제출에서 만든 파일도 강사에게 보내십시오.',
  refused: '기록되지 않았습니다.',
  failed: (why) =>
    `LMS에 점수가 기록되지 않았습니다(${why}). 작업은 이 브라우저에 남아 있습니다. 이 상태가 계속되면 강좌에서 실습을 다시 여십시오.`,
  ended: '이 창을 닫아도 됩니다.',
};

export const lmsMessages: Catalog<typeof en> = { en, ko };
