import type { Catalog } from '../../text/translated';

const en = {
  about: (inputs: number, zone: string) =>
    `${inputs > 0 ? `${inputs} ${inputs === 1 ? 'input' : 'inputs'}, ` : ''}times in ${zone}`,
  note: 'Note',
  summary: 'Summary',
  times: (count: number) => `(${count} times)`,
  more: (count: number) => `and ${count} more, under Sequence`,
  sequence: 'Sequence',
  freshStart: 'If all nodes started afresh with this configuration',
  snapshot: 'a saved CIB',
  noQuorum: 'no quorum',
  nothing: 'No resource or fencing action.',
  logs: 'Logs',
};

const ko: typeof en = {
  about: (inputs, zone) => `${inputs > 0 ? `입력 ${inputs}개, ` : ''}시각은 ${zone} 기준`,
  note: '참고',
  summary: '요약',
  times: (count) => `(${count}번)`,
  more: (count) => `그 밖에 ${count}건은 아래 경과에 있습니다`,
  sequence: '경과',
  freshStart: '모든 노드가 이 구성으로 새로 시작할 경우',
  snapshot: '저장된 CIB',
  noQuorum: '쿼럼 없음',
  nothing: '리소스 동작이나 펜싱이 없습니다.',
  logs: '로그',
};

export const reportMessages: Catalog<typeof en> = { en, ko };
