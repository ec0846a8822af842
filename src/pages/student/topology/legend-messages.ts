import type { Catalog } from '../../../text/translated';

const en = {
  partitions: 'Partitions',
  quorate: 'Nodes that hear each other and have quorum',
  inquorate: 'Nodes that hear each other but lack quorum',
  splitBrain: 'Split brain: several partitions act on their own',
  mechanism: 'Mechanism',
  token: 'Corosync’s token, much slowed down. It turns red on the hop that it cannot pass.',
  votes: 'Votes. They must reach the line for quorum. The square one is the quorum device’s.',
  step: 'The order in which the DC stops and starts resources',
  belief: 'What other nodes believe, where that is not true',
  machines: 'Machines',
  network: 'Network',
  link: {
    up: 'Link between two nodes. Click to cut it.',
    idle: 'Link with one end down',
    poor: 'Link with packet loss, delay or a failed ring',
    cut: 'Cut link. Click to restore it.',
  },
  plug: {
    up: 'Interface that is up. Click to unplug its cable.',
    down: 'Interface that is down',
    unplugged: 'Unplugged cable. Click to plug it in.',
  },
  networkCut: 'The switch drops packets between the machines that it names. Dashed cables still carry other traffic.',
  more: 'How many things don’t fit. Point at the number for their names.',
  services: 'Services',
  power: 'Power button and cord. Click either to cut the power. A red outlet is switched off.',
  client: 'A client that keeps trying a virtual IP. The cable to the node that answers glows green.',
  fence:
    'Fence device, or a fencing. The fencing’s arrow ends at the machine that it hits, or at the hypervisor until that acts.',
  disk: 'Shared disk. It is filled while a machine uses it, and red when its data is in danger.',
  ticket: 'Ticket. Only the site that holds it may run the service.',
  planned: 'What the lab has yet to build',
  keys: 'A key is a node’s SCSI reservation key. The key of the reservation’s holder is bold.',
};

const ko: typeof en = {
  partitions: '파티션',
  quorate: '서로 통신하며 쿼럼이 있는 노드',
  inquorate: '서로 통신하지만 쿼럼이 없는 노드',
  splitBrain: '스플릿 브레인: 여러 파티션이 따로 동작',
  mechanism: '동작 원리',
  token: 'Corosync 토큰. 실제보다 훨씬 느리게 표시하며, 지나갈 수 없는 구간에서 빨갛게 바뀝니다.',
  votes: '표. 세로선까지 채워야 쿼럼이 됩니다. 네모는 쿼럼 장치의 표입니다.',
  step: 'DC가 리소스를 정지하고 시작하는 순서',
  belief: '다른 노드가 사실과 다르게 알고 있는 내용',
  machines: '머신',
  network: '네트워크',
  link: {
    up: '노드 사이의 링크. 클릭하면 끊습니다.',
    idle: '한쪽이 다운된 링크',
    poor: '패킷 손실, 지연, 일부 링 장애가 있는 링크',
    cut: '끊긴 링크. 클릭하면 복구합니다.',
  },
  plug: {
    up: '동작 중인 인터페이스. 클릭하면 케이블을 뽑습니다.',
    down: '다운된 인터페이스',
    unplugged: '뽑힌 케이블. 클릭하면 다시 꽂습니다.',
  },
  networkCut:
    '스위치에 표시된 머신 사이에는 패킷이 전달되지 않습니다. 점선으로 표시한 케이블로도 다른 통신은 가능합니다.',
  more: '공간이 부족해 표시하지 않은 항목의 수. 가리키면 이름이 나옵니다.',
  services: '서비스',
  power: '전원 버튼과 전원 코드. 클릭하면 전원을 끊을 수 있습니다. 빨간 콘센트는 꺼진 상태입니다.',
  client: '가상 IP에 계속 접속하는 클라이언트. 응답하는 노드의 케이블이 녹색으로 빛납니다.',
  fence:
    '펜스 장치 또는 펜싱. 펜싱 화살표는 실제로 펜싱된 머신을 가리키며, 하이퍼바이저가 실행하기 전에는 하이퍼바이저에서 끝납니다.',
  disk: '공유 디스크. 사용 중이면 색이 채워지고, 데이터가 위험하면 빨갛게 바뀝니다.',
  ticket: '티켓. 티켓을 가진 사이트만 서비스를 실행할 수 있습니다.',
  planned: '실습에서 앞으로 만들 구성 요소',
  keys: '키는 노드의 SCSI 예약 키입니다. 예약을 보유한 노드의 키는 굵게 표시합니다.',
};

export const legendMessages: Catalog<typeof en> = { en, ko };
