import type { Catalog } from '../../../text/translated';

/** The rules must cover every weakness in `lab/format/weakness-ids.ts`: no rule may fail a student unless it is stated. */

const en = {
  title: 'What the test requires',
  trials: 'Your work has to pass these tests:',
  general: 'Unless this lab says otherwise, these rules apply to whatever you build or change:',
  rules: [
    'Don’t weaken fencing, quorum, authentication, SELinux, the firewalls or synchronous replication. Fencing must really restart a node, without a race.',
    'Monitor every resource and fence device. A failed service must come back within five minutes, without needless fencing or restarts.',
    'A service must work on each node that could take it over, start after what it needs, and be started only by the cluster.',
    'The goals must hold on every node and for every client, and everything must work again after a power cut.',
    'Keep the data, and don’t offer it to every machine. Open at most ten ports on a machine that nothing needs.',
    'Finish with every node online and every resource running. Take back the moves, bans, standby and maintenance that you only tried.',
  ],
};

const ko: typeof en = {
  title: '테스트 통과 조건',
  trials: '다음 테스트를 통과해야 합니다.',
  general: '실습에 다른 말이 없으면, 새로 만들거나 바꾼 것에는 다음 규칙이 적용됩니다.',
  rules: [
    '펜싱, 쿼럼, 인증, SELinux, 방화벽, 동기 복제를 약화하지 않습니다. 펜싱은 노드를 실제로 재시작해야 하고, 노드끼리 동시에 펜싱해서는 안 됩니다.',
    '모든 리소스와 펜스 장치를 모니터링합니다. 실패한 서비스는 불필요한 펜싱이나 재시작 없이 5분 안에 복구되어야 합니다.',
    '서비스는 인계받을 수 있는 모든 노드에서 동작해야 합니다. 필요한 리소스보다 나중에 시작해야 하며, 클러스터만 서비스를 시작해야 합니다.',
    '목표는 모든 노드와 클라이언트에서 충족되어야 하고, 정전 뒤에도 모두 다시 동작해야 합니다.',
    '데이터를 보존하고, 아무 머신에나 공개하지 않습니다. 필요 없는 포트는 머신마다 10개까지만 허용됩니다.',
    '모든 노드가 온라인이고 모든 리소스가 실행되는 상태로 끝냅니다. 시험 삼아 설정한 이동, 금지, 스탠바이, 유지 보수 모드는 되돌립니다.',
  ],
};

export const testRulesMessages: Catalog<typeof en> = { en, ko };
