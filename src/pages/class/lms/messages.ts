import type { Catalog } from '../../messages/catalog';

const en = {
  finish: 'Hand in and leave',
  none: 'No LMS was found: nothing is reported. Launch the lab from its course.',
  review: 'The lab was opened for review: nothing is reported.',
  working: 'Handing in…',
  reported: (percent: number, passed: boolean) =>
    `The LMS has ${percent} %, ${passed ? 'complete' : 'not complete yet'}.`,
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
  refused: '보고하지 않았습니다.',
  failed: (why) =>
    `LMS가 받지 않았습니다(${why}). 작업은 이 브라우저에 남아 있습니다. 다시 시도하거나 강좌에서 랩을 다시 여십시오.`,
  ended: '이 창을 닫아도 됩니다.',
};

export const lmsMessages: Catalog<typeof en> = { en, ko };
