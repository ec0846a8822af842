import type { ClusterId } from '../../../lab/worlds/practice-clusters';
import type { Translated } from '../../../text/translated';

/** Something to try on a practice cluster. `text` is Markdown. */
export interface Suggestion {
  readonly title: Translated;
  readonly text: Translated;
  readonly machine: string;
  readonly command: string;
}

const status: Suggestion = {
  title: { en: 'Look around', ko: '상태 살펴보기' },
  text: {
    en: 'The group `web` contains the virtual IP 192.168.90.200 and Apache. Find the node that runs it.',
    ko: '`web` 그룹에는 가상 IP 192.168.90.200과 Apache가 들어 있습니다. 어느 노드에서 실행 중인지 확인하십시오.',
  },
  machine: 'node1',
  command: 'pcs status',
};

const powerOff: Suggestion = {
  title: { en: 'Cause a failover', ko: '페일오버 일으키기' },
  text: {
    en: 'Cut the power of node1. It is fenced first, and only then does the service start on another node.',
    ko: 'node1의 전원을 끄십시오. node1의 펜싱이 끝난 뒤에야 서비스가 다른 노드에서 시작됩니다.',
  },
  machine: 'host',
  command: 'virsh destroy node1',
};

const isolate = (title: Translated, text: Translated): Suggestion => ({
  title,
  text,
  machine: 'node1',
  command: 'iptables -A INPUT -i eth1 -j DROP; iptables -A OUTPUT -o eth1 -j DROP',
});

export const SUGGESTIONS: Record<ClusterId, readonly Suggestion[]> = {
  pair: [
    status,
    powerOff,
    isolate(
      { en: 'Start a fence race', ko: '펜스 레이스 일으키기' },
      {
        en: 'Block the cluster network. Each node tries to fence the other, and `pcmk_delay_base` lets node1 win. Then change a setting, such as `stonith-enabled`, open the timeline with the arrow below the topology, and press **Repeat the fault** to compare.',
        ko: '클러스터 네트워크를 차단하십시오. 두 노드가 서로 펜싱을 시도하고, `pcmk_delay_base` 덕분에 node1이 이깁니다. 그 뒤 `stonith-enabled` 같은 설정을 바꾸고, 구성도 아래의 화살표로 타임라인을 열어 **장애 다시 일으키기**를 눌러 비교해 보십시오.',
      },
    ),
    {
      title: { en: 'See a split brain', ko: '스플릿 브레인 보기' },
      text: {
        en: 'Disable fencing and block the network. Both nodes now run the service. Never do this in production.',
        ko: '펜싱을 끄고 네트워크를 차단하십시오. 두 노드가 모두 서비스를 실행합니다. 운영 환경에서는 절대 해서는 안 됩니다.',
      },
      machine: 'node1',
      command:
        'pcs property set stonith-enabled=false; iptables -A INPUT -i eth1 -j DROP; iptables -A OUTPUT -o eth1 -j DROP',
    },
  ],
  trio: [
    status,
    powerOff,
    {
      title: { en: 'Crash the service', ko: '서비스 강제 종료하기' },
      text: {
        en: 'Kill Apache. The next monitor operation detects the failure, and Pacemaker restarts it on the same node.',
        ko: 'Apache를 강제 종료하십시오. 다음 모니터 작업이 장애를 감지하고 Pacemaker가 같은 노드에서 다시 시작합니다.',
      },
      machine: 'node1',
      command: 'pkill -9 httpd',
    },
    {
      title: { en: 'Lose quorum', ko: '쿼럼 잃어 보기' },
      text: {
        en: 'Power off two nodes. The last one has one vote of three, so it stops the service.',
        ko: '두 노드의 전원을 끄십시오. 남은 노드는 3표 중 1표뿐이어서 서비스를 중지합니다.',
      },
      machine: 'host',
      command: 'virsh destroy node2; virsh destroy node3',
    },
  ],
  qdevice: [
    {
      title: { en: 'Count the votes', ko: '표 세어 보기' },
      text: {
        en: 'Two nodes and the quorum device have three votes. Any two of them make a quorum.',
        ko: '두 노드와 쿼럼 장치가 모두 3표를 가집니다. 그중 2표가 모이면 쿼럼이 됩니다.',
      },
      machine: 'node1',
      command: 'pcs quorum status',
    },
    isolate(
      { en: 'Isolate a node', ko: '노드 격리하기' },
      {
        en: 'node2 gets the device’s vote, fences node1 and takes over. There is no fence race, because node1 has no quorum.',
        ko: 'node2가 쿼럼 장치의 표를 받아 node1을 펜싱하고 서비스를 넘겨받습니다. node1에는 쿼럼이 없으므로 펜스 레이스가 일어나지 않습니다.',
      },
    ),
    {
      title: { en: 'Lose the quorum device', ko: '쿼럼 장치 끄기' },
      text: {
        en: 'The service keeps running, but the cluster can no longer survive the loss of a node.',
        ko: '서비스는 계속 실행되지만, 이제 노드가 하나라도 멈추면 쿼럼을 잃습니다.',
      },
      machine: 'host',
      command: 'virsh destroy qdevice',
    },
  ],
  san: [
    {
      title: { en: 'Look at the shared disk', ko: '공유 디스크 살펴보기' },
      text: {
        en: 'All three nodes see the disk, but only the one that runs the group `web` has its volume mounted.',
        ko: '세 노드 모두 디스크를 볼 수 있지만, 볼륨은 `web` 그룹을 실행하는 노드만 마운트합니다.',
      },
      machine: 'node1',
      command: 'lsblk /dev/sdb',
    },
    {
      title: { en: 'Move the service', ko: '서비스 옮기기' },
      text: {
        en: 'Change the page and put node1 in standby. The volume moves with the service, so the new node serves your page.',
        ko: '페이지를 바꾸고 node1을 스탠바이로 전환하십시오. 볼륨이 서비스와 함께 이동하므로 새 노드가 방금 쓴 페이지를 제공합니다.',
      },
      machine: 'node1',
      command: 'echo "Written on node1" > /var/www/html/index.html; pcs node standby node1 --wait; curl 192.168.90.200',
    },
    {
      title: { en: 'Find the single point of failure', ko: '단일 장애점 찾기' },
      text: {
        en: 'node4 is the iSCSI target. Without it no node can reach the data, so a failover would not help.',
        ko: 'node4는 iSCSI 타깃입니다. 이 머신이 멈추면 어느 노드도 데이터에 접근할 수 없어 페일오버로는 해결되지 않습니다.',
      },
      machine: 'host',
      command: 'virsh destroy node4',
    },
    {
      title: { en: 'Let two nodes write', ko: '두 노드가 함께 쓰게 하기' },
      text: {
        en: 'Disable fencing, ignore quorum and block corosync on node1. Two nodes now mount the disk, and overwrite each other’s orders. Never do this in production.',
        ko: '펜싱을 끄고 쿼럼을 무시하게 한 뒤 node1의 corosync 통신을 차단하십시오. 두 노드가 디스크를 함께 마운트하고 서로의 주문을 덮어씁니다. 운영 환경에서는 절대 해서는 안 됩니다.',
      },
      machine: 'node1',
      command:
        'pcs property set stonith-enabled=false no-quorum-policy=ignore; for chain in INPUT OUTPUT; do iptables -A $chain -p udp --dport 5405 -j DROP; done',
    },
  ],
  drbd: [
    {
      title: { en: 'Check the replication', ko: '복제 상태 확인하기' },
      text: {
        en: 'node1 is Primary and node2 is Secondary. Both disks should be `UpToDate`.',
        ko: 'node1은 Primary, node2는 Secondary입니다. 두 디스크 모두 `UpToDate` 상태여야 합니다.',
      },
      machine: 'node1',
      command: 'drbdadm status',
    },
    {
      title: { en: 'Swap the roles', ko: '역할 바꾸기' },
      text: {
        en: 'Change the page and put node1 in standby. Pacemaker promotes node2, which serves the same data.',
        ko: '페이지를 바꾸고 node1을 스탠바이로 전환하십시오. Pacemaker가 node2를 승격하고, node2가 같은 데이터를 제공합니다.',
      },
      machine: 'node1',
      command: 'echo "Written on node1" > /var/www/html/index.html; pcs node standby node1 --wait; curl 192.168.90.200',
    },
    powerOff,
    {
      title: { en: 'Let the copies grow apart', ko: '두 사본 갈라놓기' },
      text: {
        en: 'Disable fencing and block node2. Both nodes now confirm orders that the other lacks. To end it, run `iptables -F`, and wait until one node is Secondary. Run `drbdadm connect --discard-my-data r0` there and `drbdadm connect r0` on the other, and see which orders are lost.',
        ko: '펜싱을 끄고 node2와의 통신을 차단하십시오. 두 노드가 상대에게 없는 주문을 각자 확정합니다. 끝내려면 `iptables -F`를 실행하고 한 노드가 Secondary가 될 때까지 기다리십시오. 그 노드에서 `drbdadm connect --discard-my-data r0`을, 다른 노드에서 `drbdadm connect r0`을 실행한 뒤 어느 주문이 사라지는지 확인하십시오.',
      },
      machine: 'node1',
      command:
        'pcs property set stonith-enabled=false; iptables -A INPUT -s node2 -j DROP; iptables -A OUTPUT -d node2 -j DROP',
    },
  ],
  sites: [
    {
      title: { en: 'Find the ticket', ko: '티켓 확인하기' },
      text: {
        en: 'node1 and node2 are site A, and node3 and node4 are site B. Only the site that holds `webticket` runs the group `web`.',
        ko: 'node1과 node2가 사이트 A, node3과 node4가 사이트 B입니다. `webticket`을 가진 사이트만 `web` 그룹을 실행합니다.',
      },
      machine: 'node1',
      command: 'booth list',
    },
    {
      title: { en: 'Lose a whole site', ko: '사이트 전체 장애 일으키기' },
      text: {
        en: 'Site B takes over once the ticket has expired, within two minutes. Set the speed to 10× to see it sooner.',
        ko: '티켓이 만료되면 2분 안에 사이트 B가 서비스를 넘겨받습니다. 속도를 10배로 올리면 더 빨리 볼 수 있습니다.',
      },
      machine: 'host',
      command: 'virsh destroy node1; virsh destroy node2',
    },
    {
      title: { en: 'Switch sites on purpose', ko: '계획된 사이트 전환' },
      text: {
        en: 'Revoke the ticket and grant it to site B. The service stops at one site before it starts at the other.',
        ko: '티켓을 회수한 뒤 사이트 B에 부여하십시오. 서비스는 한쪽에서 중지한 다음 다른 쪽에서 시작됩니다.',
      },
      machine: 'node3',
      command: 'pcs booth ticket revoke webticket; pcs booth ticket grant webticket',
    },
  ],
};
