import type { Violation } from '../../../../analysis/health/state';
import type { Catalog } from '../../../../text/translated';
import type { HeadlineKind, IssueWording } from '../statements/statement';

type Calm =
  | 'withheld'
  | 'unconfigured'
  | 'owns-group'
  | 'logged-in'
  | 'exports'
  | 'storage-step'
  | 'took-over'
  | 'came-back'
  | 'formed'
  | 'shop-open'
  | 'healthy'
  | 'serving'
  | 'serves'
  | 'pings'
  | 'answers'
  | 'online'
  | 'checking'
  | 'no-cluster';

/** The other headlines that can warn. A new kind needs a meaning, unless it is listed as calm. */
export type Meaning = Exclude<HeadlineKind, Calm | 'issue' | 'violation'>;

const en = {
  title: 'Reason',
  explain: (resource: string) => `Explain ${resource}`,
  violation: {
    'two-partitions':
      'The nodes can’t hear each other, and each side acts as if it were the whole cluster. Both can then start the same services.',
    'active-twice':
      'It is meant to run on one machine at a time. Two copies can take different requests, or write the same data.',
    'mounted-twice':
      'Each machine assumes that it has the data to itself, so it overwrites what the other has written.',
    'ticket-twice': 'A ticket lets one site run the service. While two have it, both do.',
    diverged:
      'Each copy has writes that the other lacks. DRBD can’t merge them, so one side’s writes have to be discarded.',
  } satisfies Record<Violation['kind'], string>,
  issue: {
    'cluster-stopped': 'No node runs the cluster, so nothing is started or monitored.',
    fencing: 'A lost node may still be writing. Its resources start elsewhere only once it has been fenced.',
    'fencing-pending':
      'The fencing has been requested, and the node still runs. Its resources start elsewhere only once it has been fenced.',
    refencing: 'Until an attempt succeeds, the node may still be writing, so its resources are not recovered.',
    unclean:
      'The cluster can’t tell whether the node still runs its resources. It recovers them only after a fencing has succeeded.',
    'no-quorum':
      'Too few votes are present. By default, a partition without quorum stops its resources and fences no node outside it.',
    silent: 'The machine doesn’t answer. The others notice that when Corosync’s token times out.',
    'dropped-out':
      'The machine still runs, but its Corosync doesn’t. Its resources may go on running without the cluster.',
    failed: 'An operation of its agent has failed. pcs status lists that under Failed Resource Actions.',
    joining: 'Pacemaker runs there, but a node can take a service only once a DC has been elected and has admitted it.',
    offline: 'An offline node can’t take over a service until Pacemaker runs on it again.',
    fenced: 'The cluster has shut the node out. It can’t take over a service until it has joined again.',
    partitioned: 'Some nodes can’t hear the others, so each side has formed a membership of its own.',
    hung: 'The process exists, but does nothing. The node may look online and still fail to act.',
    unhealthy: 'A #health attribute of the node is not green. node-health-strategy decides whether its resources move.',
    'read-only': 'Reads still work, but every write fails. A file system can turn read-only after an I/O error.',
    'maintenance-mode': 'The cluster starts, stops and monitors nothing, so it recovers from no failure.',
    maintenance: 'The cluster leaves the resources on such a node alone, and moves none to it.',
    standby: 'A node in standby votes, but runs no resource. pcs node unstandby ends that.',
    barred:
      'After a failure there, the cluster no longer tries it. Repair the cause, and then run pcs resource cleanup.',
    unmanaged: 'The cluster neither restarts nor moves an unmanaged resource. pcs resource manage hands it back.',
    disabled: 'Its target-role is Stopped, so the cluster keeps it stopped until it is enabled.',
    stopped:
      'It is meant to run, but doesn’t. A constraint, a failure or something that it depends on may be in the way.',
    unpromoted: 'No instance has been promoted, so whatever needs the promoted role can’t start.',
    failure: 'The failure stays on record, and counts towards migration-threshold. pcs resource cleanup clears it.',
    banned:
      'A location constraint keeps it off there, so it can’t fail over there. pcs constraint --full lists the constraints.',
    'address-conflict': 'Clients reach whichever machine has last answered their ARP request.',
    unanswered: 'A client outside the cluster gets no answer at this address, although the service runs.',
    'error-page': 'The server runs and answers, but with an error instead of the page.',
    'not-replicating':
      'Only an up-to-date copy can take over. Until the copies are in sync, the latest writes are on one disk.',
    'no-qdevice': 'Without the device’s vote, the cluster may lose quorum when a node fails.',
    'link-down': 'Corosync goes on over another link. If that fails too, the cluster splits.',
    'path-down': 'The node can’t reach its disks over this session. Without a second path, it can’t use them at all.',
    'initiator-shared': 'The target takes them for one machine, so they can end each other’s sessions.',
    'no-takeover':
      'Quorate moved the service there in a copy of your cluster, and it didn’t work. A real failover to there would fail too.',
    'fencing-off':
      'With stonith-enabled=false, the cluster assumes that a lost node has stopped. If it hasn’t, two nodes run the same service.',
    unfenceable:
      'Quorate tried the fencing in a copy of your cluster, and it failed. If such a node is lost, its services are not safely recovered.',
    'fence-gap':
      'The fencing would count as a success, and another node would take over, while the first could still write. Details → Fencing shows the path.',
    'fence-path': 'Fencing works now, but another of its paths doesn’t. Details → Fencing shows where that one stops.',
    'fencing-failure': 'The record stays until pcs stonith history cleanup clears it.',
    withheld: 'Here, finding the cause is up to you.',
  } satisfies Record<IssueWording, string>,
  meaning: {
    'orders-split':
      'Each side has confirmed orders that the other lacks. Whichever copy is kept, the other’s orders are lost.',
    'orders-lost':
      'Customers were told that these orders were saved, but no disk has them among its orders. Click one to see what lost it.',
    'orders-missing': 'The copy in use lacks orders that were confirmed to customers.',
    'files-lost': 'Files that the service had before are no longer there.',
    harm: 'The danger is over, but that doesn’t undo what was written meanwhile. Check the data.',
    misfire: 'The agent reported success, so the cluster believes that the node is fenced. It isn’t.',
    token: 'Corosync learns of a lost node only when its token fails to come back in time.',
    consensus: 'The nodes that still hear each other must agree on a new membership before Pacemaker acts.',
    qdevice: 'The quorum device gives its vote to one partition only, and has yet to answer.',
    race: 'Each side takes the other for lost. The one whose fence device acts first survives.',
    watchdog: 'A watchdog that isn’t fed resets its machine when its time runs out.',
    fencing: 'A lost node may still be writing. Its resources start elsewhere only once it has been fenced.',
    unnoticed: 'The cluster learns of a failure only from a monitor operation.',
    step: 'The cluster is carrying out its plan, and waits for this operation before the ones that depend on it.',
    'all-stopped': 'The property stop-all-resources keeps every resource stopped.',
    'needs-fence-device': 'While fencing is enabled, Pacemaker starts no resource until it has a fence device.',
    'two-quorums': 'The votes don’t tell which side may go on, so only fencing can keep both from running the service.',
    stalled: 'With synchronous replication, a commit waits until a standby has confirmed it.',
    outage: 'The service is meant to run, but its clients don’t get it.',
    unusable: 'Pacemaker only knows what the agent’s monitor tests. That can pass while the service doesn’t work.',
    'storage-lost': 'The server may still answer from memory, but it can’t write to its disk.',
    'awaits-locks': 'The DLM grants no locks until the cluster has quorum, and every lost node has been fenced.',
    unanswered:
      'A request from outside the cluster got no reply. The address, the server and the firewall must all be in place.',
    'wrong-answer': 'A request from outside the cluster was answered, but not with what the service should give.',
    'order-refused': 'The service runs, but writing an order fails.',
    'shop-closed': 'A customer has tried to place an order at the shop’s address, and failed.',
    'service-stopped': 'The lab’s service is disabled, so the cluster keeps it stopped.',
    'locks-held': 'A lost node may still be writing under its locks, so the others get them only after its fencing.',
    'writes-refused': 'The disk has a SCSI reservation, which this machine has no key for.',
    'fenced-mount':
      'Fencing took the node’s key from the disk and left the node running, so it can’t change the data. Reboot it before it rejoins.',
    'awaits-grace': 'After a start, an NFS server first lets its earlier clients reclaim their locks.',
    'path-lost': 'Multipath has moved the writes to another path. If that fails too, they queue or fail.',
    'local-export':
      'The cluster exports a directory on the node’s local disk. After a move, clients get the next node’s directory, without their files. Export one on the shared file system instead.',
    'no-acl': 'A target admits only the initiator names in its ACLs. Compare them with /etc/iscsi/initiatorname.iscsi.',
    'old-initiator-name': 'iscsid reads the initiator name only when it starts. Restart it to use the new one.',
    'writes-fail': 'The device below the mount returns I/O errors. The kernel’s log tells why.',
    'sessions-down': 'The initiator can’t reach the target. It holds I/O back for a while, and then lets it fail.',
    unverified: 'Quorate can’t tell how a client would use this service, so it has not tried it.',
  } satisfies Record<Meaning, string>,
};

const ko: typeof en = {
  title: '이유',
  explain: (resource) => `${resource} 설명 보기`,
  violation: {
    'two-partitions':
      '노드들이 서로 통신하지 못하고, 양쪽이 각자 클러스터 전체인 것처럼 동작합니다. 그래서 양쪽이 같은 서비스를 시작할 수 있습니다.',
    'active-twice':
      '한 번에 한 머신에서만 실행해야 합니다. 두 곳에서 실행되면 서로 다른 요청을 받거나 같은 데이터에 쓸 수 있습니다.',
    'mounted-twice': '각 머신이 데이터를 혼자 쓴다고 가정하므로 상대가 쓴 내용을 덮어씁니다.',
    'ticket-twice': '티켓은 한 사이트만 서비스를 실행하도록 합니다. 두 사이트가 티켓을 가지면 양쪽 모두 실행합니다.',
    diverged: '두 사본에 각각 상대에게 없는 쓰기가 있습니다. DRBD는 이를 합칠 수 없으므로 한쪽의 쓰기를 버려야 합니다.',
  },
  issue: {
    'cluster-stopped': '클러스터를 실행 중인 노드가 없어 리소스를 시작하지도 감시하지도 않습니다.',
    fencing: '연락이 끊긴 노드가 아직 쓰고 있을 수 있습니다. 펜싱이 끝나야 그 리소스를 다른 노드에서 시작합니다.',
    'fencing-pending':
      '펜싱을 요청했지만 노드는 아직 켜져 있습니다. 펜싱이 끝나야 그 리소스를 다른 노드에서 시작합니다.',
    refencing: '펜싱에 성공하기 전에는 노드가 아직 쓰고 있을 수 있으므로 그 리소스를 복구하지 않습니다.',
    unclean: '노드가 아직 리소스를 실행 중인지 클러스터가 알 수 없습니다. 펜싱에 성공해야 리소스를 복구합니다.',
    'no-quorum':
      '표가 부족합니다. 기본 설정에서 쿼럼이 없는 파티션은 리소스를 중지하고, 파티션 밖의 노드를 펜싱하지 않습니다.',
    silent: '머신이 응답하지 않습니다. 다른 노드는 Corosync 토큰의 제한 시간이 지나야 이를 알아챕니다.',
    'dropped-out': '머신은 켜져 있지만 Corosync가 실행되지 않습니다. 리소스는 클러스터 없이 계속 실행될 수 있습니다.',
    failed: '에이전트의 작업이 실패했습니다. pcs status의 Failed Resource Actions에서 볼 수 있습니다.',
    joining: 'Pacemaker는 실행 중이지만 DC가 선출되어 노드를 받아들인 뒤에야 서비스를 맡을 수 있습니다.',
    offline: '오프라인 노드는 Pacemaker가 다시 실행되기 전까지 서비스를 넘겨받을 수 없습니다.',
    fenced: '클러스터가 노드를 차단했습니다. 다시 합류하기 전까지 서비스를 넘겨받을 수 없습니다.',
    partitioned: '일부 노드가 나머지와 통신하지 못해 양쪽이 각자 멤버십을 구성했습니다.',
    hung: '프로세스는 있지만 아무 일도 하지 않습니다. 노드가 온라인으로 보여도 동작하지 못할 수 있습니다.',
    unhealthy: '노드의 #health 속성이 green이 아닙니다. 리소스를 옮길지는 node-health-strategy가 정합니다.',
    'read-only': '읽을 수는 있지만 쓰기는 모두 실패합니다. 파일 시스템은 I/O 오류 뒤에 읽기 전용으로 바뀔 수 있습니다.',
    'maintenance-mode': '클러스터가 리소스를 시작, 중지, 감시하지 않으므로 장애가 나도 복구하지 않습니다.',
    maintenance: '클러스터가 이 노드의 리소스를 건드리지 않고, 이 노드로 리소스를 옮기지도 않습니다.',
    standby: '스탠바이 노드는 투표에는 참여하지만 리소스를 실행하지 않습니다. pcs node unstandby로 해제합니다.',
    barred: '그곳에서 실패한 뒤로 클러스터가 더 시도하지 않습니다. 원인을 고친 뒤 pcs resource cleanup을 실행하십시오.',
    unmanaged: '관리되지 않는 리소스는 클러스터가 재시작하지도 옮기지도 않습니다. pcs resource manage로 다시 맡깁니다.',
    disabled: 'target-role이 Stopped이므로 활성화하기 전까지 클러스터가 중지 상태로 둡니다.',
    stopped: '실행되어야 하지만 실행 중이 아닙니다. 제약 조건이나 실패, 또는 의존하는 리소스가 막고 있을 수 있습니다.',
    unpromoted: '승격된 인스턴스가 없어 Promoted 역할이 필요한 리소스를 시작할 수 없습니다.',
    failure: '실패 기록이 남아 migration-threshold 계산에 들어갑니다. pcs resource cleanup으로 지웁니다.',
    banned:
      '위치 제약 조건이 그곳에서의 실행을 막으므로 그곳으로 페일오버할 수 없습니다. pcs constraint --full로 확인하십시오.',
    'address-conflict': '클라이언트는 ARP 요청에 마지막으로 응답한 머신으로 접속하게 됩니다.',
    unanswered: '서비스는 실행 중이지만 클러스터 밖의 클라이언트가 이 주소에서 응답을 받지 못합니다.',
    'error-page': '서버는 실행 중이고 응답도 하지만 페이지 대신 오류를 돌려줍니다.',
    'not-replicating':
      '최신 사본만 서비스를 넘겨받을 수 있습니다. 동기화가 끝나기 전에는 최근에 쓴 내용이 디스크 하나에만 있습니다.',
    'no-qdevice': '쿼럼 장치의 표가 없으면 노드 하나에 장애가 났을 때 쿼럼을 잃을 수 있습니다.',
    'link-down': 'Corosync가 다른 링크로 통신하고 있습니다. 그 링크까지 끊기면 클러스터가 나뉩니다.',
    'path-down': '노드가 이 세션으로 디스크에 접근하지 못합니다. 다른 경로가 없으면 디스크를 전혀 쓸 수 없습니다.',
    'initiator-shared': '타깃이 이 노드들을 한 머신으로 여기므로 서로의 세션을 끊을 수 있습니다.',
    'no-takeover':
      '클러스터의 복사본에서 서비스를 그 노드로 옮겨 보았지만 동작하지 않았습니다. 실제 페일오버도 실패합니다.',
    'fencing-off':
      'stonith-enabled=false이면 클러스터는 연락이 끊긴 노드가 멈췄다고 가정합니다. 실제로 멈추지 않았다면 두 노드가 같은 서비스를 실행합니다.',
    unfenceable:
      '클러스터의 복사본에서 펜싱해 보았지만 실패했습니다. 이 노드에 장애가 나면 서비스를 안전하게 복구하지 못합니다.',
    'fence-gap':
      '펜싱이 성공으로 처리되어 다른 노드가 넘겨받은 뒤에도 원래 노드가 쓸 수 있습니다. 자세히 → 펜싱에서 경로를 볼 수 있습니다.',
    'fence-path':
      '지금은 펜싱이 되지만 다른 경로 하나가 동작하지 않습니다. 자세히 → 펜싱에서 어디서 막히는지 볼 수 있습니다.',
    'fencing-failure': 'pcs stonith history cleanup으로 지울 때까지 기록이 남습니다.',
    withheld: '여기서는 원인을 직접 찾아야 합니다.',
  },
  meaning: {
    'orders-split': '양쪽이 각각 상대에게 없는 주문을 확정했습니다. 어느 사본을 남기든 다른 쪽의 주문은 유실됩니다.',
    'orders-lost':
      '고객에게 저장되었다고 알린 주문이 어느 디스크의 주문에도 없습니다. 주문을 클릭하면 유실된 원인을 볼 수 있습니다.',
    'orders-missing': '사용 중인 사본에 고객에게 확정해 준 주문 일부가 없습니다.',
    'files-lost': '서비스에 있던 파일이 없어졌습니다.',
    harm: '위험은 지나갔지만 그동안 쓴 내용이 되돌려지지는 않습니다. 데이터를 확인하십시오.',
    misfire: '에이전트가 성공을 보고했으므로 클러스터는 노드가 펜싱되었다고 믿습니다. 실제로는 펜싱되지 않았습니다.',
    token: 'Corosync는 토큰이 제한 시간 안에 돌아오지 않아야 노드가 사라진 것을 알게 됩니다.',
    consensus: '서로 통신할 수 있는 노드들이 새 멤버십에 합의해야 Pacemaker가 움직입니다.',
    qdevice: '쿼럼 장치는 한 파티션에만 표를 주는데, 아직 답하지 않았습니다.',
    race: '양쪽이 서로 상대에게 장애가 났다고 판단합니다. 펜스 장치가 먼저 동작한 쪽이 살아남습니다.',
    watchdog: '갱신되지 않는 워치독은 제한 시간이 지나면 머신을 리셋합니다.',
    fencing: '연락이 끊긴 노드가 아직 쓰고 있을 수 있습니다. 펜싱이 끝나야 그 리소스를 다른 노드에서 시작합니다.',
    unnoticed: '클러스터는 모니터 작업으로만 실패를 알 수 있습니다.',
    step: '클러스터가 계획을 실행하는 중이며, 이 작업이 끝나야 그다음 작업을 시작합니다.',
    'all-stopped': 'stop-all-resources 속성 때문에 모든 리소스가 중지되어 있습니다.',
    'needs-fence-device': '펜싱이 켜져 있으면 Pacemaker는 펜스 장치가 생길 때까지 리소스를 시작하지 않습니다.',
    'two-quorums': '표로는 어느 쪽이 계속할지 가릴 수 없으므로, 펜싱만이 양쪽의 동시 실행을 막을 수 있습니다.',
    stalled: '동기 복제에서는 스탠바이가 확인해 줄 때까지 커밋이 대기합니다.',
    outage: '실행되어야 하는 서비스를 클라이언트가 이용하지 못합니다.',
    unusable:
      'Pacemaker는 에이전트의 모니터가 검사하는 것만 압니다. 서비스가 동작하지 않아도 모니터는 통과할 수 있습니다.',
    'storage-lost': '서버가 메모리의 내용으로 응답할 수는 있지만 디스크에 쓰지는 못합니다.',
    'awaits-locks': 'DLM은 쿼럼이 있고 연락이 끊긴 노드가 모두 펜싱되어야 잠금을 내줍니다.',
    unanswered: '클러스터 밖에서 보낸 요청에 응답이 없습니다. 주소, 서버, 방화벽이 모두 갖춰져야 합니다.',
    'wrong-answer': '클러스터 밖에서 보낸 요청에 응답은 있었지만 서비스가 돌려주어야 할 내용이 아닙니다.',
    'order-refused': '서비스는 실행 중이지만 주문을 기록하지 못합니다.',
    'shop-closed': '고객이 쇼핑몰 주소로 주문을 시도했지만 실패했습니다.',
    'service-stopped': '실습의 서비스가 비활성화되어 있어 클러스터가 중지 상태로 둡니다.',
    'locks-held': '연락이 끊긴 노드가 잠금을 가진 채 쓰고 있을 수 있으므로, 펜싱이 끝나야 다른 노드가 잠금을 받습니다.',
    'writes-refused': '디스크에 SCSI 예약이 걸려 있는데 이 머신에는 그 키가 없습니다.',
    'fenced-mount':
      '펜싱은 노드를 끄지 않고 디스크에서 그 노드의 키를 지웠으므로 노드는 데이터를 바꿀 수 없습니다. 다시 합류하기 전에 재부팅하십시오.',
    'awaits-grace': 'NFS 서버는 시작한 뒤 기존 클라이언트가 잠금을 되찾을 시간을 먼저 줍니다.',
    'path-lost': '멀티패스가 쓰기를 다른 경로로 옮겼습니다. 그 경로까지 끊기면 쓰기가 대기하거나 실패합니다.',
    'local-export':
      '클러스터가 노드의 로컬 디스크에 있는 디렉터리를 내보냅니다. 서비스가 이동하면 클라이언트는 자신의 파일이 없는 다른 노드의 디렉터리를 보게 됩니다. 공유 파일 시스템에 있는 디렉터리를 내보내십시오.',
    'no-acl': '타깃은 ACL에 있는 이니시에이터 이름만 받아들입니다. /etc/iscsi/initiatorname.iscsi와 비교해 보십시오.',
    'old-initiator-name': 'iscsid는 시작할 때만 이니시에이터 이름을 읽습니다. 새 이름을 쓰려면 재시작하십시오.',
    'writes-fail': '마운트 아래의 장치가 I/O 오류를 돌려줍니다. 이유는 커널 로그에 있습니다.',
    'sessions-down': '이니시에이터가 타깃에 접속하지 못합니다. I/O를 한동안 대기시킨 뒤 실패로 처리합니다.',
    unverified: '클라이언트가 이 서비스를 어떻게 이용하는지 알 수 없어 Quorate가 확인하지 못했습니다.',
  },
};

export const reasonMessages: Catalog<typeof en> = { en, ko };
