import type { Catalog } from '../../../text/translated';

const en = {
  states: {
    waiting: 'Waiting',
    running: 'Still being tried',
    passed: 'Passed',
    failed: 'Failed',
    unjudged: 'No verdict',
    unneeded: 'Nothing to hit',
    locked: 'Locked',
  },
  tries: (count: number) => `The worst of ${count} tries`,
};

const ko: typeof en = {
  states: {
    waiting: '대기 중',
    running: '시도하는 중',
    passed: '통과',
    failed: '실패',
    unjudged: '판정 없음',
    unneeded: '해당 없음',
    locked: '잠김',
  },
  tries: (count) => `${count}번 시도한 것 중 가장 나쁜 결과`,
};

export const tileMessages: Catalog<typeof en> = { en, ko };
