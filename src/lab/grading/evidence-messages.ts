import type { Catalog } from '../../text/translated';

/** The labels of a trial's result, in the page and on the command line. */

const en = {
  failed: (seen: string) => (seen === '' ? 'Failed.' : `Failed: ${seen}`),
  failedTest: (title: string) => `Test not passed: “${title}”`,
  done: 'What was done',
  client: 'What the client saw',
  noStatus: 'No node runs Pacemaker in that copy.',
  passed: (count: number) => (count === 1 ? '1 test passed' : `${count} tests passed`),
  unneeded: (count: number) => `${count === 1 ? '1 fault' : `${count} faults`} had nothing to hit`,
};

const ko: typeof en = {
  failed: (seen) => (seen === '' ? '실패했습니다.' : `실패: ${seen}`),
  failedTest: (title) => `통과하지 못한 테스트: “${title}”`,
  done: '수행한 동작',
  client: '클라이언트가 본 결과',
  noStatus: '이 복사본에는 Pacemaker를 실행하는 노드가 없습니다.',
  passed: (count) => `통과한 테스트 ${count}개`,
  unneeded: (count) => `일으킬 대상이 없는 장애 ${count}개`,
};

export const evidenceMessages: Catalog<typeof en> = { en, ko };
