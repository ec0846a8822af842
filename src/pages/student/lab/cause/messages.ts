import type { Catalog } from '../../../../text/translated';

const en = {
  cancel: 'Cancel',
  tried: (count: number) => (count === 1 ? '1 change tried' : `${count} changes tried`),
  showInTerminal: 'Show in the terminal',
  stale: 'You have changed something since.',
  again: 'Look again',
  findCause: 'Find the cause',
  showRepair: 'Show the repair',
  sameCause: (count: number) =>
    count === 1 ? '1 test failed for this reason' : `${count} tests failed for this reason`,
};

const ko: typeof en = {
  cancel: '취소',
  tried: (count) => `${count}가지 시험함`,
  showInTerminal: '터미널에서 보기',
  stale: '그 뒤에 바꾼 내용이 있습니다.',
  again: '다시 살펴보기',
  findCause: '원인 찾기',
  showRepair: '고치는 방법 보기',
  sameCause: (count) => `이 원인으로 실패한 테스트 ${count}개`,
};

export const hintMessages: Catalog<typeof en> = { en, ko };
