import type { Issue, Violation } from '../../../analysis/health/state';
import { plain } from '../../../text/korean';
import type { Catalog } from '../../../text/translated';

type Names = readonly string[];
type Clauses = Record<
  Issue['kind'] | 'fenced' | 'refencing' | 'dropped-out',
  (nodes: Names, subjects: Names) => string
>;

const and = (names: Names) =>
  names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`;
const are = (names: Names, one = 'is', many = 'are') => `${and(names)} ${names.length > 1 ? many : one}`;
const onNodes = (nodes: Names) => (nodes.length > 0 ? ` on ${and(nodes)}` : '');

const en = {
  splitBrain: 'Split brain',
  twoQuorums: 'Both sides have quorum',
  fencingDecides: 'Fencing must decide which one carries on.',
  serves: (node: string, address: string) => `${node} serves ${address}`,
  running: 'Everything is running',
  danger: 'Data at risk',
  violation: {
    'two-partitions': () => 'Two partitions each act as the cluster.',
    'active-twice': (ids: Names, on: Names) => `${and(on)} ${on.length > 2 ? 'all' : 'both'} run ${and(ids)}.`,
    'mounted-twice': (disks: Names, on: Names) =>
      `${and(on)} ${on.length > 2 ? 'all' : 'both'} write to ${and(disks)}.`,
    'ticket-twice': (tickets: Names) => `Two sites hold the ticket ${and(tickets)}.`,
    diverged: (volumes: Names, on: Names) => `DRBD ${and(volumes)} has diverged on ${and(on)}.`,
  } as Record<Violation['kind'], (what: Names, machines: Names) => string>,
  noCluster: 'No cluster yet',
  noVerdict: 'No verdict during an exam',
  healthy: 'The cluster is healthy',
  checking: 'Checking the cluster…',
  unknown: 'Everything is running; failover is unproven',
  stalled: (machine: string) => `Commits wait on ${machine}`,
  serving: 'The cluster is serving',
  noFencingHere: 'Fencing is disabled, which a real cluster can’t afford.',
  fencingUnproven: 'fencing is unproven while its device restarts',
  servingBut: (issue: string) => `Serving, but ${issue}`,
  /** An issue as a title. Names keep their case. */
  alone: (issue: string) =>
    issue.replace(/^(the|an?|fencing|something) /, (word) => word.charAt(0).toUpperCase() + word.slice(1)),
  issue: {
    'cluster-stopped': () => 'the cluster is stopped',
    fencing: (nodes) => `${are(nodes)} being fenced`,
    unclean: (nodes) => `${are(nodes)} unclean: fencing has not succeeded`,
    'no-quorum': () => 'the cluster has no quorum',
    silent: (nodes) => `${are(nodes)} down`,
    failed: (_, ids) => `${are(ids, 'has', 'have')} failed`,
    'dropped-out': (nodes) => `${are(nodes, 'has', 'have')} dropped out of the cluster`,
    refencing: (nodes) => `fencing ${and(nodes)} failed, and is being tried again`,
    partitioned: () => 'the cluster is partitioned',
    offline: (nodes) => `${are(nodes)} offline`,
    fenced: (nodes) => `${are(nodes, 'was', 'were')} fenced`,
    'maintenance-mode': () => 'the cluster is in maintenance mode',
    maintenance: (nodes) => `${are(nodes)} in maintenance`,
    standby: (nodes) => `${are(nodes)} in standby`,
    barred: (nodes, ids) => `${are(ids)} barred from ${and(nodes) || 'every node'}`,
    unmanaged: (_, ids) => `${are(ids)} unmanaged`,
    disabled: (_, ids) => `${are(ids)} disabled`,
    stopped: (nodes, ids) => `${are(ids)} stopped${onNodes(nodes)}`,
    unpromoted: (_, ids) => `${are(ids, 'lacks', 'lack')} a promoted instance`,
    failure: (nodes, ids) => `${and(ids)} failed earlier${onNodes(nodes)}`,
    banned: (nodes, ids) => `${are(ids)} banned from ${and(nodes)}`,
    unanswered: (_, addresses) => `${are(addresses, 'does', 'do')} not answer`,
    'not-replicating': (_, volumes) => `DRBD ${are(volumes)} not in sync`,
    'no-qdevice': (nodes) => `the quorum device is not connected to ${and(nodes)}`,
    'link-down': (_, links) => `Corosync ${links.length > 1 ? 'links' : 'link'} ${are(links)} down`,
    'path-down': (nodes) => `an iSCSI session is down${onNodes(nodes)}`,
    hung: (nodes) => `${are(nodes, 'has', 'have')} a hung cluster daemon`,
    unhealthy: (nodes) => `${are(nodes, 'reports', 'report')} poor health`,
    'address-conflict': (nodes, addresses) => `${and(nodes)} each have ${and(addresses)}`,
    'error-page': (_, addresses) => `${are(addresses, 'answers', 'answer')} with an HTTP error`,
    'initiator-shared': (nodes) => `${are(nodes, 'shares', 'share')} an iSCSI initiator name`,
    'no-takeover': (nodes, ids) => `${and(nodes)} can't take over ${and(ids)}`,
    'fencing-off': () => 'fencing is disabled',
    unfenceable: (nodes) => `${and(nodes)} can't be fenced`,
    'fence-path': (nodes) => `a way to fence ${and(nodes)} is broken`,
    'fencing-failure': (nodes) => `a failed attempt to fence ${and(nodes)} is on record`,
    withheld: () => 'something is wrong',
  } satisfies Clauses as Clauses,
  notes: {
    withheld: 'Finding it is up to you.',
  } as Partial<Record<Issue['kind'], string>>,
  failedOver: (resource: string, node: string) => `${resource} failed over to ${node}`,
  holder: (site: string, ticket: string) => `${site} holds the ticket ${ticket}`,
  outage: (services: Names) => `${are(services)} down`,
  storageLost: (services: Names) => `${are(services, 'has lost its', 'have lost their')} storage`,
  awaitsLocks: (services: Names) => `${are(services)} waiting for DLM locks`,
  dataLost: 'Data was lost',
  online: (count: number, of: number) => `${count}/${of} nodes online`,
};

export type HealthMessages = typeof en;

const list = (names: Names) => names.join(', ');
const at = (nodes: Names) => (nodes.length > 0 ? `${list(nodes)}에서 ` : '');

const ko: HealthMessages = {
  twoQuorums: '양쪽 모두 쿼럼이 있습니다',
  fencingDecides: '어느 쪽이 남을지는 펜싱으로 가려야 합니다.',
  serves: (node, address) => `${node}에서 ${address} 서비스 중`,
  running: '모두 실행 중입니다',
  splitBrain: '스플릿 브레인',
  danger: '데이터 손상 위험',
  violation: {
    'two-partitions': () => '두 파티션이 각자 클러스터로 동작합니다.',
    'active-twice': (ids, on) => `${on.join(', ')}에서 ${ids.join(', ')} 동시 실행 중`,
    'mounted-twice': (disks, on) => `${on.join(', ')}에서 ${disks.join(', ')}에 동시에 쓰는 중`,
    'ticket-twice': (tickets) => `두 사이트가 모두 ${tickets.join(', ')} 티켓을 가지고 있습니다.`,
    diverged: (volumes, on) => `${on.join(', ')}의 DRBD ${volumes.join(', ')} 데이터가 서로 다릅니다.`,
  },
  noCluster: '아직 클러스터가 없습니다',
  noVerdict: '시험 중에는 판정하지 않습니다',
  healthy: '클러스터 정상',
  checking: '클러스터 확인 중…',
  unknown: '모두 실행 중, 페일오버는 미확인',
  stalled: (machine) => `${machine}에서 커밋 대기`,
  serving: '클러스터가 서비스 중입니다',
  noFencingHere: '펜싱은 꺼져 있습니다. 실제 클러스터에서는 반드시 켜야 합니다.',
  fencingUnproven: '펜스 장치 재시작 중, 펜싱 가능 여부 미확인',
  servingBut: (issue) => `서비스 중이지만 ${issue}`,
  alone: (issue) => issue,
  issue: {
    'cluster-stopped': () => '클러스터가 정지되어 있습니다',
    fencing: (nodes) => `${list(nodes)} 펜싱 중`,
    unclean: (nodes) => `${list(nodes)} UNCLEAN: 펜싱되지 않았습니다`,
    'no-quorum': () => '쿼럼이 없습니다',
    silent: (nodes) => `${list(nodes)} 다운`,
    failed: (_, ids) => `${list(ids)} 리소스 실패`,
    'dropped-out': (nodes) => `${list(nodes)} 클러스터에서 이탈`,
    refencing: (nodes) => `${list(nodes)} 펜싱 실패, 다시 시도 중`,
    partitioned: () => '클러스터가 파티션으로 나뉘었습니다',
    offline: (nodes) => `${list(nodes)} 오프라인`,
    fenced: (nodes) => `${list(nodes)} 펜싱됨`,
    'maintenance-mode': () => '클러스터가 유지보수 모드입니다',
    maintenance: (nodes) => `${list(nodes)} 유지보수 모드`,
    standby: (nodes) => `${list(nodes)} 스탠바이 상태`,
    barred: (nodes, ids) => `${at(nodes)}${list(ids)} 실행 불가`,
    unmanaged: (_, ids) => `${list(ids)} 관리되지 않음`,
    disabled: (_, ids) => `${list(ids)} 비활성화됨`,
    stopped: (nodes, ids) => `${at(nodes)}${list(ids)} 정지됨`,
    unpromoted: (_, ids) => `${list(ids)} 승격되지 않음`,
    failure: (nodes, ids) => `${at(nodes)}${list(ids)} 실패 기록 있음`,
    banned: (nodes, ids) => `${at(nodes)}${list(ids)} 실행 금지됨`,
    unanswered: (_, addresses) => `${list(addresses)} 응답 없음`,
    'not-replicating': (_, volumes) => `DRBD ${list(volumes)} 동기화되지 않음`,
    'no-qdevice': (nodes) => `${at(nodes)}쿼럼 장치 연결 끊김`,
    'link-down': (_, links) => `Corosync 링크 ${list(links)} 끊김`,
    'path-down': (nodes) => `${at(nodes)}iSCSI 세션 끊김`,
    hung: (nodes) => `${at(nodes)}클러스터 데몬 멈춤`,
    unhealthy: (nodes) => `${list(nodes)} 상태(health) 나쁨`,
    'address-conflict': (nodes, addresses) => `${list(nodes)}에서 ${list(addresses)} 주소 충돌`,
    'error-page': (_, addresses) => `${list(addresses)}에서 HTTP 오류 응답`,
    'initiator-shared': (nodes) => `${list(nodes)} iSCSI 이니시에이터 이름 중복`,
    'no-takeover': (nodes, ids) => plain`${list(nodes)} 노드로 ${list(ids)} 페일오버 불가`,
    'fencing-off': () => '펜싱이 꺼져 있습니다',
    unfenceable: (nodes) => `${list(nodes)} 펜싱 불가`,
    'fence-path': (nodes) => `${list(nodes)} 펜싱 경로 일부 고장`,
    'fencing-failure': (nodes) => `${list(nodes)} 펜싱 실패 기록 있음`,
    withheld: () => '문제가 있습니다',
  },
  notes: {
    withheld: '무엇이 문제인지 직접 찾아보십시오.',
  },
  failedOver: (resource, node) => `${resource} 페일오버 → ${node}`,
  holder: (site, ticket) => `${site} 사이트가 ${ticket} 티켓 보유`,
  outage: (services) => `${list(services)} 서비스 중단`,
  storageLost: (services) => `${list(services)} 디스크 장애`,
  awaitsLocks: (services) => `${list(services)} DLM 잠금 대기`,
  dataLost: '데이터 유실',
  online: (count, of) => `노드 ${count}/${of} 온라인`,
};

export const healthMessages: Catalog<HealthMessages> = { en, ko };
