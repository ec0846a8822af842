import type { Catalog } from '../../../text/translated';
import type { Kind } from './tally';

const en = {
  title: 'What you are building',
  kinds: {
    machine: 'Machines',
    lun: 'LUNs',
    session: 'Sessions',
    node: 'Nodes, votes',
    vote: 'Device’s vote',
    fence: 'Fence devices',
    resource: 'Resources',
  } satisfies Record<Kind, string>,
  built: (built: number, of: number) => `${built} of ${of} built`,
};

const ko: typeof en = {
  title: '완성될 모습',
  kinds: {
    machine: '머신',
    lun: 'LUN',
    session: '세션',
    node: '노드와 표',
    vote: '쿼럼 장치의 표',
    fence: '펜스 장치',
    resource: '리소스',
  },
  built: (built, of) => `${of}개 중 ${built}개 완성`,
};

export const outlineMessages: Catalog<typeof en> = { en, ko };
