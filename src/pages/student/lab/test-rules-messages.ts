import type { Catalog } from '../../../text/translated';

const en = {
  title: 'What the test requires',
  trials: 'Your work has to pass these tests:',
  hiddenTrials: 'This lab has tests of its own too, which are not listed here.',
  general: 'Unless this lab says otherwise, these rules apply to whatever you build or change:',
  rules: {
    safeguards: 'Don’t weaken fencing, quorum, startup probes, authentication, SELinux or the firewalls.',
    fencing: 'Fencing must really restart any node, in time and without a race.',
    recovery:
      'Monitor every resource and fence device, with no timeout under five seconds. A failed service must come back within five minutes, without needless fencing or restarts.',
    takeover:
      'A service must be able to fail over, work on each node that could take it over, and be started only by the cluster.',
    dependencies:
      'A resource must start after what it needs, and with its storage. Interleave dependent clones. A location rule must use each ping resource’s attribute, which only that resource may set.',
    everywhere:
      'The goals must hold on every node, for every client and at any time, and everything must work again after a power cut.',
    data: 'Keep the data, and protect it from two writers. Keep mirrors connected, keep replication and NFS exports synchronous, and use every path to a shared disk.',
    access:
      'Don’t offer the data to every machine, or root’s rights to every user or a service account. Open at most ten ports on a machine that nothing needs.',
    finish:
      'Finish with every node online and healthy, and every resource running that isn’t meant to stay stopped. Take back the moves, bans, standby and maintenance that you only tried, and clear the failures that bar a node.',
  },
};

const ko: typeof en = {
  title: '테스트 통과 조건',
  trials: '다음 테스트를 통과해야 합니다.',
  hiddenTrials: '이 실습에는 여기에 나오지 않는 자체 테스트도 있습니다.',
  general: '실습에 다른 말이 없으면, 새로 만들거나 바꾼 것에는 다음 규칙이 적용됩니다.',
  rules: {
    safeguards: '펜싱, 쿼럼, 시작 시 프로브, 인증, SELinux, 방화벽을 약화하지 않습니다.',
    fencing: '펜싱은 어느 노드든 제한 시간 안에 실제로 재시작해야 하고, 노드끼리 동시에 펜싱해서는 안 됩니다.',
    recovery:
      '모든 리소스와 펜스 장치를 모니터링하고, 타임아웃은 5초 이상으로 둡니다. 실패한 서비스는 불필요한 펜싱이나 재시작 없이 5분 안에 복구되어야 합니다.',
    takeover:
      '서비스는 페일오버할 수 있어야 하고, 인계받을 수 있는 모든 노드에서 동작해야 합니다. 클러스터만 서비스를 시작해야 합니다.',
    dependencies:
      '리소스는 필요한 리소스보다 나중에, 스토리지와 같은 노드에서 시작해야 합니다. 다른 클론에 의존하는 클론에는 interleave를 설정합니다. ping 리소스의 속성은 위치 규칙에서 사용해야 하며, 직접 설정해서는 안 됩니다.',
    everywhere: '목표는 모든 노드와 클라이언트에서 언제나 충족되어야 하고, 정전 뒤에도 모두 다시 동작해야 합니다.',
    data: '데이터를 보존하고, 두 노드의 동시 쓰기로부터 보호합니다. 미러는 연결해 두고, 복제와 NFS 내보내기는 동기 방식으로 유지하며, 공유 디스크의 경로는 모두 사용합니다.',
    access:
      '데이터를 아무 머신에나 공개하거나 root 권한을 모든 사용자나 서비스 계정에 주지 않습니다. 필요 없는 포트는 머신마다 10개까지만 허용됩니다.',
    finish:
      '모든 노드가 정상적으로 온라인이고 일부러 멈춰 둔 것 외의 모든 리소스가 실행되는 상태로 끝냅니다. 시험 삼아 설정한 이동, 금지, 스탠바이, 유지보수 모드는 되돌리고, 노드의 인계를 막는 실패 기록은 지웁니다.',
  },
};

export type TestRule = keyof typeof en.rules;

export const testRulesMessages: Catalog<typeof en> = { en, ko };
