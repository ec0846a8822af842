import type { Catalog } from '../../../text/translated';

const en = {
  title: 'Causes',
  find: (count: number) => (count === 1 ? 'Find the cause of 1 open result' : `Group ${count} open results by cause`),
  stop: 'Stop',
  students: (count: number) => (count === 1 ? '1 student' : `${count} students`),
  unknown: 'no cause found',
};

const ko: typeof en = {
  title: '원인',
  find: (count) => `미완료 결과 ${count}건을 원인별로 묶기`,
  stop: '중지',
  students: (count) => `학생 ${count}명`,
  unknown: '원인을 찾지 못함',
};

export const causeMessages: Catalog<typeof en> = { en, ko };
