/** What a rehearsal says about itself. */
import { FENCING_SECONDS, type FenceMethod } from '../../agents/stand-ins/fence';
import { USUAL_DURATION_MS } from '../../agents/stand-ins/resource';
import type { Translated } from '../../text/translated';

export const STAND_INS = {
  plain: {
    en: 'Starts, stops and answers monitors, but runs no software and uses no storage.',
    ko: '시작, 중지, 모니터에 응답하지만 소프트웨어를 실행하거나 스토리지를 사용하지는 않습니다.',
  },
  promotable: {
    en: 'Starts, stops and is promoted with the recorded promotion scores, or with 5 and 10 if none are recorded. It has no data, so a replica that starts is in sync at once.',
    ko: '기록된 승격 점수(기록이 없으면 5와 10)로 시작, 중지, 승격합니다. 데이터가 없으므로 사본은 시작하는 즉시 동기화된 상태가 됩니다.',
  },
  address: {
    en: 'Puts the address on the interface of its network, whatever nic and cidr_netmask say.',
    ko: 'nic, cidr_netmask 값과 관계없이 주소가 속한 네트워크의 인터페이스에 주소를 추가합니다.',
  },
  connectivity: {
    en: 'Reports the recorded value while the node reaches the clients’ network, and 0 while it doesn’t.',
    ko: '노드가 클라이언트 네트워크에 연결되어 있으면 기록된 값을, 끊기면 0을 보고합니다.',
  },
} satisfies Record<string, Translated>;

export const FENCE_STAND_INS: Readonly<Record<FenceMethod, Translated>> = {
  power: {
    en: `Cuts the power after ${FENCING_SECONDS.power} s and any configured delay, even of a node whose plug is pulled. Its address, login and host map are taken to be right.`,
    ko: `설정된 지연과 ${FENCING_SECONDS.power}초 뒤에 전원을 끊으며, 플러그가 뽑힌 노드에도 성공합니다. 주소, 로그인, 호스트 맵은 올바르다고 가정합니다.`,
  },
  sbd: {
    en: `Resets the node after ${FENCING_SECONDS.sbd} s, the default msgwait. There is no shared disk that could fail.`,
    ko: `msgwait의 기본값인 ${FENCING_SECONDS.sbd}초 뒤에 노드를 리셋합니다. 장애가 날 수 있는 공유 디스크는 없습니다.`,
  },
  disk: {
    en: 'Reports that the node is cut off from its disks, and leaves it running. There are no disks.',
    ko: '노드의 디스크 접근을 차단했다고 보고하고 노드는 계속 실행합니다. 실제 디스크는 없습니다.',
  },
  kdump: {
    en: `Succeeds after ${FENCING_SECONDS.kdump} s if the node’s kernel has crashed, and otherwise times out.`,
    ko: `노드의 커널이 크래시했으면 ${FENCING_SECONDS.kdump}초 뒤에 성공하고, 아니면 시간 초과로 실패합니다.`,
  },
  check: {
    en: 'Succeeds while the node that runs it has a network.',
    ko: '이 에이전트를 실행하는 노드가 네트워크에 연결되어 있으면 성공합니다.',
  },
};

export const OMISSIONS = {
  files: (names: string) => ({
    en: `Only the newest CIB and corosync.conf are read. These files were not used: ${names}.`,
    ko: `가장 최근의 CIB와 corosync.conf만 읽습니다. 사용하지 않은 파일입니다: ${names}`,
  }),
  bundles: (names: string) => ({
    en: `Bundles are left out, with their constraints: ${names}.`,
    ko: `번들과 그 제약 조건은 제외했습니다: ${names}`,
  }),
  guests: (names: string) => ({
    en: `Guest nodes are left out: ${names}. Their virtual machines stay as plain resources, and what ran in them may start on other nodes.`,
    ko: `게스트 노드는 제외했습니다: ${names}. 가상 머신은 일반 리소스로 남고, 그 안에서 실행되던 리소스는 다른 노드에서 시작될 수 있습니다.`,
  }),
  addresses: (names: string) => ({
    en: `No network of the copy has these addresses, so nothing can reach them: ${names}.`,
    ko: `사본의 어느 네트워크에도 속하지 않아 접속할 수 없는 주소입니다: ${names}`,
  }),
  alerts: (names: string) => ({
    en: `The scripts of these alerts are not in the files, so they send nothing: ${names}.`,
    ko: `파일에 스크립트가 없어 아무것도 보내지 않는 알림입니다: ${names}`,
  }),
  tickets: (names: string) => ({
    en: `Other sites and booth are left out. These tickets stay as recorded until you use crm_ticket: ${names}.`,
    ko: `다른 사이트와 booth는 제외했습니다. 다음 티켓은 crm_ticket으로 바꾸기 전까지 기록된 상태를 유지합니다: ${names}`,
  }),
  heuristics: () => ({
    en: 'The heuristics of the quorum device are left out.',
    ko: '쿼럼 장치의 휴리스틱은 제외했습니다.',
  }),
};

export const quorumDiffers = (isRecorded: boolean): Translated =>
  isRecorded
    ? {
        en: 'The CIB records quorum, but with its votes the copy has none. It won’t decide as the real cluster did.',
        ko: 'CIB에는 쿼럼이 있다고 기록되어 있지만 사본의 표로는 쿼럼이 되지 않습니다. 실제 클러스터와 다르게 결정할 수 있습니다.',
      }
    : {
        en: 'The CIB records no quorum, but with its votes the copy has it. It won’t decide as the real cluster did.',
        ko: 'CIB에는 쿼럼이 없다고 기록되어 있지만 사본의 표로는 쿼럼이 됩니다. 실제 클러스터와 다르게 결정할 수 있습니다.',
      };

export const ASSUMPTIONS = {
  'no-status': () => ({
    en: 'The CIB records no node as online, so the copy begins as if all nodes had just started.',
    ko: 'CIB에 온라인인 노드가 없어, 모든 노드가 방금 시작한 상태에서 출발합니다.',
  }),
  corosync: () => ({
    en: 'There is no corosync.conf. The copy has one link, one vote for each node, default timers and no quorum device. Node addresses that the files don’t give are made up.',
    ko: 'corosync.conf가 없습니다. 링크 하나, 노드마다 한 표, 기본 타이머를 사용하고 쿼럼 장치는 없다고 가정합니다. 파일에 없는 노드 주소는 임의로 정합니다.',
  }),
  'two-node': () => ({
    en: 'There is no corosync.conf. The copy has one link, two_node, default timers and no quorum device. Node addresses that the files don’t give are made up.',
    ko: 'corosync.conf가 없습니다. 링크 하나, two_node, 기본 타이머를 사용하고 쿼럼 장치는 없다고 가정합니다. 파일에 없는 노드 주소는 임의로 정합니다.',
  }),
  crm: () => ({
    en: 'The nodes have the crm shell, and root’s SSH key between them. They run CentOS and have pcs too, whatever the real ones do.',
    ko: '노드에는 crm 셸과 노드 간 root SSH 키가 있습니다. 실제 노드와 상관없이 운영체제는 CentOS이며 pcs도 설치되어 있습니다.',
  }),
  votes: (votes: string) => ({
    en: `The CIB records no quorum although most nodes are there, so the copy has expected_votes: ${votes}.`,
    ko: `노드의 과반수가 있는데도 CIB에 쿼럼이 없다고 기록되어 있어, expected_votes를 다음 값으로 가정합니다: ${votes}`,
  }),
  transport: (name: string) => ({
    en: `corosync uses the transport knet instead of ${name}.`,
    ko: `corosync 전송 방식으로 ${name} 대신 knet을 사용합니다.`,
  }),
  links: (numbers: string) => ({
    en: `The nodes have other addresses on these links, because theirs are not of one IPv4 /24 network: ${numbers}.`,
    ko: `주소가 하나의 IPv4 /24 네트워크에 속하지 않아 다른 주소로 바꾼 링크입니다: ${numbers}`,
  }),
  'quorum-device': (name: string) => ({
    en: `The quorum device is the machine ${name}. It runs, is reached through the first link, and uses no TLS.`,
    ko: `쿼럼 장치는 ${name} 머신입니다. 실행 중이고, 첫 번째 링크로 연결되며, TLS를 사용하지 않습니다.`,
  }),
  watchdog: (seconds: string) => ({
    en: `sbd runs without disks, and with a watchdog timeout of ${seconds} s, half of stonith-watchdog-timeout.`,
    ko: `sbd는 디스크 없이 실행되며, 워치독 타임아웃은 stonith-watchdog-timeout의 절반인 ${seconds}초입니다.`,
  }),
  database: (resource: string) => ({
    en: `${resource} runs as a simulated PostgreSQL with an empty database, open access and default timeouts. Masked parameters have their defaults.`,
    ko: `${resource} 리소스는 시뮬레이션된 PostgreSQL로 실행됩니다. 데이터베이스는 비어 있고 접근 제한이 없으며, 타임아웃과 가려진 파라미터에는 기본값을 사용합니다.`,
  }),
  networks: () => ({
    en: 'Each link and each subnet of virtual IPs is a network with one cable to every node. Bonds, routers and firewalls are unknown.',
    ko: '링크와 가상 IP의 서브넷마다 네트워크가 하나 있고, 노드마다 케이블 하나로 연결됩니다. 본딩, 라우터, 방화벽은 알 수 없습니다.',
  }),
  boot: () => ({
    en: 'The cluster starts when a node boots, and booting takes a few seconds.',
    ko: '노드가 부팅하면 클러스터가 자동으로 시작되고, 부팅에는 몇 초가 걸린다고 가정합니다.',
  }),
  offline: (names: string) => ({
    en: `These nodes are offline or about to be fenced, and stay out until you start their cluster: ${names}.`,
    ko: `오프라인이거나 펜싱을 앞둔 노드는 클러스터를 직접 시작할 때까지 합류하지 않습니다: ${names}`,
  }),
  'host-lists': (names: string) => ({
    en: `These fence devices have no host list or map. They are taken to fence the nodes that their parameters name, or else any node: ${names}.`,
    ko: `호스트 목록이나 맵이 없는 펜스 장치는 파라미터에 적힌 노드를, 그것도 없으면 모든 노드를 펜싱할 수 있다고 가정합니다: ${names}`,
  }),
  durations: () => ({
    en: `A stand-in’s action succeeds, and takes as long as the CIB records for it, or else ${USUAL_DURATION_MS / 1000} s. Real outages may be much longer.`,
    ko: `대역의 작업은 성공하며, CIB에 기록된 시간(기록이 없으면 ${USUAL_DURATION_MS / 1000}초)만큼 걸립니다. 실제 중단 시간은 훨씬 길 수 있습니다.`,
  }),
  attributes: (names: string) => ({
    en: `These node attributes keep their recorded values, even after a reboot or a change of roles: ${names}.`,
    ko: `다음 노드 속성은 재부팅하거나 역할이 바뀌어도 기록된 값을 유지합니다: ${names}`,
  }),
  busy: (names: string) => ({
    en: `Operations of these resources were under way, and are taken to have succeeded: ${names}.`,
    ko: `진행 중이던 작업이 성공했다고 가정한 리소스입니다: ${names}`,
  }),
  masked: (names: string) => ({
    en: `The values of these parameters and attributes are masked with ****: ${names}.`,
    ko: `값을 ****로 가린 파라미터와 속성입니다: ${names}`,
  }),
  newer: (version: string) => ({
    en: `A newer Pacemaker (${version}) wrote the CIB. The copy decides as 2.1.5 does.`,
    ko: `더 새로운 Pacemaker(${version})가 쓴 CIB입니다. 사본은 2.1.5와 같이 결정합니다.`,
  }),
  'newer-than-3.0': (version: string) => ({
    en: `A newer Pacemaker (${version}) wrote the CIB. The copy decides as 3.0.0 does.`,
    ko: `더 새로운 Pacemaker(${version})가 쓴 CIB입니다. 사본은 3.0.0과 같이 결정합니다.`,
  }),
  time: (time: string) => ({
    en: `The clock begins at ${time}, the latest moment that the files tell of.`,
    ko: `시계는 파일에서 알 수 있는 마지막 시각인 ${time}에서 시작합니다.`,
  }),
};

export const IGNORED_PARAMETERS = {
  'manual-return': (resource: string, setting: string) => ({
    en: `The stand-in for ${resource} ignores ${setting}. In the real cluster, a former primary stays out until an administrator makes it a replica.`,
    ko: `${resource}의 대역은 ${setting} 설정을 무시합니다. 실제 클러스터에서는 관리자가 대기 서버로 등록할 때까지 이전 프라이머리가 복귀하지 않습니다.`,
  }),
  'local-restart': (resource: string, setting: string) => ({
    en: `The stand-in for ${resource} ignores ${setting}. The real agent prefers restarting a failed primary to a takeover.`,
    ko: `${resource}의 대역은 ${setting} 설정을 무시합니다. 실제 에이전트는 프라이머리가 실패하면 인수보다 재시작을 우선합니다.`,
  }),
};
