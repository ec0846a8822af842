import type { Catalog } from '../../../text/translated';

const en = {
  finish: 'Hand in and leave',
  none: 'No LMS was found, so your score is not reported. Launch the lab from your LMS course.',
  review: 'The lab is open in review mode, so your score is not reported.',
  working: 'Handing in…',
  reported: (percent: number, passed: boolean) =>
    `Score reported to the LMS: ${percent}%, ${passed ? 'complete' : 'not complete yet'}.`,
  mayHandIn: (percent: number) =>
    `Score reported to the LMS: ${percent}%. Hand in to complete the lab, or continue for more points.`,
  codeTooLong: 'Your command history is too long for the LMS. Also send your instructor the file from Menu → Hand in.',
  refused: 'Not reported.',
  failed: (why: string) =>
    `The LMS rejected the result (${why}). Your work is saved in this browser. Try again, or relaunch the lab from your LMS course.`,
  ended: 'You may close this window.',
};

const ko: typeof en = {
  finish: '제출하고 나가기',
  none: 'LMS를 찾지 못해 점수가 기록되지 않습니다. 강좌에서 실습을 여십시오.',
  review: '복습 모드에서는 점수가 기록되지 않습니다.',
  working: '제출하고 있습니다…',
  reported: (percent, passed) => `LMS에 ${percent}%, ${passed ? '완료' : '미완료'}로 기록되었습니다.`,
  mayHandIn: (percent) =>
    `LMS에 ${percent}%로 기록되었습니다. 제출하면 완료되며, 계속해서 점수를 더 얻을 수도 있습니다.`,
  codeTooLong: '실행 기록은 너무 길어 저장되지 않았습니다. 메뉴 → 결과 제출에서 만든 파일도 강사에게 보내십시오.',
  refused: '기록되지 않았습니다.',
  failed: (why) =>
    `LMS가 결과를 거부했습니다(${why}). 작업은 이 브라우저에 남아 있습니다. 다시 시도하거나 강좌에서 실습을 다시 여십시오.`,
  ended: '이 창을 닫아도 됩니다.',
};

export const lmsMessages: Catalog<typeof en> = { en, ko };
