import type { Catalog } from '../../messages/catalog';

const en = {
  finish: 'Hand in and leave',
  none: 'No LMS was found: nothing is reported. Launch the lab from its course.',
  review: 'The lab was opened for review: nothing is reported.',
  working: 'Handing in…',
  reported: (percent: number, passed: boolean) =>
    `The LMS has ${percent} %, ${passed ? 'complete' : 'not complete yet'}.`,
  mayHandIn: (percent: number) => `The LMS has ${percent} %. Hand in to complete the lab, or go on for more points.`,
  codeTooLong: 'It has no room for your run: also give your instructor the file from Open → Hand in.',
  refused: 'Not reported.',
  failed: (why: string) =>
    `The LMS didn’t take it (${why}). Your work is kept in this browser: try again, or launch the lab again from its course.`,
  ended: 'You may close this window.',
};

const ko: typeof en = {
  finish: '제출하고 나가기',
  none: 'LMS를 찾지 못해 아무것도 보고하지 않습니다. 강좌에서 랩을 여십시오.',
  review: '복습용으로 열었으므로 아무것도 보고하지 않습니다.',
  working: '제출하고 있습니다…',
  reported: (percent, passed) => `LMS에 ${percent}%, ${passed ? '완료' : '미완료'}로 기록되었습니다.`,
  mayHandIn: (percent) =>
    `LMS에 ${percent}%로 기록되었습니다. 제출하면 완료되며, 계속해서 점수를 더 얻을 수도 있습니다.`,
  codeTooLong: '실행 기록은 너무 길어 저장되지 않았습니다. 열기 → 결과 제출에서 만든 파일도 강사에게 보내십시오.',
  refused: '보고하지 않았습니다.',
  failed: (why) =>
    `LMS가 받지 않았습니다(${why}). 작업은 이 브라우저에 남아 있습니다. 다시 시도하거나 강좌에서 랩을 다시 여십시오.`,
  ended: '이 창을 닫아도 됩니다.',
};

export const lmsMessages: Catalog<typeof en> = { en, ko };
