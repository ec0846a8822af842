import type { Catalog } from '../../../text/translated';

const en = {
  untested: 'The test left out the following work.',
  ungraded: 'Grading will leave out the following work.',
  uncommitted: (machine: string) => `Changes in crm on ${machine} that are not committed`,
  job: (machine: string) => `The rest of a background job on ${machine}:`,
  more: (count: number) => `${count} more`,
};

const ko: typeof en = {
  untested: '다음은 테스트에 포함되지 않았습니다.',
  ungraded: '다음은 채점에 포함되지 않습니다.',
  uncommitted: (machine) => `${machine}의 crm에서 commit하지 않은 변경 사항`,
  job: (machine) => `${machine}의 백그라운드 작업 중 남은 부분:`,
  more: (count) => `그 외 ${count}개`,
};

export const pendingMessages: Catalog<typeof en> = { en, ko };
