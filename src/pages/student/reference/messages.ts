import type { Catalog } from '../../../text/translated';

const en = {
  loading: 'Loading…',
  unknown: 'This link leads to nothing that is available here.',
  keepsRunning: 'For reading only. Your machines stay as they are.',
  openLab: 'Switch to this lab',
  openChapter: 'Open with its questions',
  inChallenge: 'You are doing this lab as a challenge, so its guide stays closed.',
  ownValues: 'This lab has values of its own for each student. Its text is shown once you begin it.',
};

const ko: typeof en = {
  loading: '불러오는 중…',
  unknown: '이 링크가 가리키는 내용은 여기에 없습니다.',
  keepsRunning: '읽기 전용입니다. 작업 중인 머신은 바뀌지 않습니다.',
  openLab: '이 실습으로 이동',
  openChapter: '문제까지 보기',
  inChallenge: '도전 중인 실습이므로 안내문을 보여 주지 않습니다.',
  ownValues: '학생마다 값이 다른 실습입니다. 본문은 실습을 시작하면 볼 수 있습니다.',
};

export const referenceMessages: Catalog<typeof en> = { en, ko };
