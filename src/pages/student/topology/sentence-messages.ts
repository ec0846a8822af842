import type { Violation } from '../../../analysis/health/state';
import { plain } from '../../../text/korean';
import type { Catalog } from '../../../text/translated';
import type { Harm } from '../../../views/account/account-view';
import type { ShotView, StepView } from '../../../views/mechanism-view';
import { and, are, list, type Names } from './name-lists';

type Dangers = Record<Violation['kind'], (what: Names, machines: Names) => string>;
type Harms = Record<Harm['kind'], (subject: string) => string>;

const en = {
  danger: {
    'two-partitions': () => 'The cluster has split, and each side acts alone',
    'active-twice': (ids, on) => `${and(on)} run ${ids.length > 2 ? 'the same services' : and(ids)} at the same time`,
    'mounted-twice': (_, on) => `${and(on)} write to the same data, unaware of each other`,
    'ticket-twice': (tickets) => `Two sites hold the ticket ${and(tickets)}`,
    diverged: (_, on) => `The copies on ${and(on)} have diverged`,
  } satisfies Dangers as Dangers,
  harm: {
    'lost-writes': (service) => `${service} has lost confirmed writes`,
    stranded: (machine) => `Commits on ${machine} never reached the new primary`,
    diverged: (volume) => `The copies of ${volume} have diverged`,
    'mounted-twice': () => 'Two nodes wrote to one disk, so check the data',
    'active-twice': (id) => `${id} ran on two nodes at once, so check the data`,
    'ticket-twice': (ticket) => `Two sites held ${ticket} at once, so check the data`,
  } satisfies Harms as Harms,
  shot: {
    astray: ({ by, target, hit }: ShotView) => `${by} meant to fence ${target}, but hit ${hit}`,
    missed: ({ target }: ShotView) => `${target} was reported as fenced, but kept running`,
    firing: ({ by, target }: ShotView) => `${by} is fencing ${target}`,
    trying: ({ by, target }: ShotView) => `${by} is trying to fence ${target}`,
    delayed: ({ by, target }: ShotView, time: string) => `${by} must wait ${time} before it may fence ${target}`,
    watchdog: ({ by, target }: ShotView) => `${by} is waiting for ${target}’s watchdog`,
  },
  step: {
    start: ({ resource, machine }: StepView) => `${resource} is starting on ${machine}`,
    stop: ({ resource, machine }: StepView) => `${resource} is stopping on ${machine}`,
    promote: ({ resource, machine }: StepView) => `${resource} is being promoted on ${machine}`,
    demote: ({ resource, machine }: StepView) => `${resource} is being demoted on ${machine}`,
  },
  ordersLost: (count: number) => (count === 1 ? 'A confirmed order is lost' : `${count} confirmed orders are lost`),
  ordersMissing: (nodes: Names, count: number) =>
    `${count === 1 ? 'A confirmed order is' : `${count} confirmed orders are`} missing on ${and(nodes)}`,
  orderRefused: (nodes: Names) => `The last order failed on ${and(nodes)}`,
  awaitsVote: 'The nodes are waiting for the quorum device’s vote',
  race: (nodes: Names) => `${and(nodes)} are trying to fence each other`,
  unnoticed: (nodes: Names) => `${are(nodes)} down, and the cluster hasn’t noticed yet`,
  lostContact: 'The nodes have lost contact, and are waiting for an answer',
  regrouping: 'The nodes are finding out who is there',
  watchdog: (nodes: Names) => `Nothing is feeding the watchdog of ${and(nodes)}`,
  formed: (nodes: number) =>
    nodes === 1 ? 'The cluster is running on one node' : `${nodes} nodes have formed a cluster`,
  needsFenceDevice: 'Without a fence device, nothing more can start',
  allStopped: 'stop-all-resources keeps every resource stopped',
  tookOver: (nodes: Names, time: string) => `${and(nodes)} took over after ${time}`,
  fencedAndTookOver: (fenced: Names, nodes: Names, time: string) =>
    `${are(fenced, 'was', 'were')} fenced, and ${and(nodes)} took over after ${time}`,
  cameBack: (time: string) => `The service came back after ${time}`,
  startedButSilent: (endpoint: string) => `Pacemaker says Started, but nothing answers at ${endpoint}`,
  startedButUnusable: (services: Names) => `Pacemaker says Started, but clients can’t use ${and(services)}`,
  nothingAnswers: (endpoint: string) => `Nothing answers at ${endpoint}`,
  wrongAnswer: (endpoint: string) => `Clients get an error or the wrong content at ${endpoint}`,
  serviceFails: 'Clients can’t use the service',
  unconfigured: 'The lab’s service is not configured',
  unconfiguredStep: 'The earlier services work, and this step’s is not configured yet',
  pings: (node: string, address: string) => `${node} answers a ping at ${address}`,
  online: (nodes: number) => (nodes === 1 ? 'One node is online' : `${nodes} nodes are online`),
  onlineAndStarted: (nodes: number) =>
    nodes === 1
      ? 'One node is online, and all resources are started'
      : `${nodes} nodes are online, and all resources are started`,
};

export type SentenceMessages = typeof en;

const ko: SentenceMessages = {
  danger: {
    'two-partitions': () => '클러스터가 갈라져 양쪽이 따로 동작합니다',
    'active-twice': (ids, on) => `${list(on)}에서 ${ids.length > 2 ? '같은' : list(ids)} 서비스가 동시에 실행 중입니다`,
    'mounted-twice': (_, on) => plain`${list(on)} 노드가 서로 모른 채 같은 데이터에 쓰고 있습니다`,
    'ticket-twice': (tickets) => `두 사이트가 모두 ${list(tickets)} 티켓을 가지고 있습니다`,
    diverged: (_, on) => `${list(on)}의 사본이 서로 달라졌습니다`,
  },
  harm: {
    'lost-writes': (service) => `${service} 서비스에서 확정된 쓰기가 유실되었습니다`,
    stranded: (machine) => `${machine}의 커밋이 새 프라이머리에 전달되지 않았습니다`,
    diverged: (volume) => `${volume} 사본이 서로 달라졌습니다`,
    'mounted-twice': () => '두 노드가 한 디스크에 썼으므로 데이터를 확인해야 합니다',
    'active-twice': (id) => `${id} 리소스가 중복 실행되었으므로 데이터를 확인해야 합니다`,
    'ticket-twice': (ticket) => `두 사이트가 ${ticket} 티켓을 함께 가졌으므로 데이터를 확인해야 합니다`,
  },
  shot: {
    astray: ({ by, target, hit }) => plain`${by} 노드가 ${target} 대신 ${hit} 머신을 펜싱했습니다`,
    missed: ({ target }) => plain`펜싱에 성공했다고 보고되었지만 ${target} 노드는 계속 동작했습니다`,
    firing: ({ by, target }) => plain`${by} 노드가 ${target} 노드를 펜싱하고 있습니다`,
    trying: ({ by, target }) => plain`${by} 노드가 ${target} 노드를 펜싱하려 합니다`,
    delayed: ({ by, target }, time) => plain`${by} 노드는 ${time} 동안 기다려야 ${target} 노드를 펜싱할 수 있습니다`,
    watchdog: ({ by, target }) => plain`${by} 노드가 ${target}의 워치독을 기다립니다`,
  },
  step: {
    start: ({ resource, machine }) => `${machine}에서 ${resource} 리소스를 시작하고 있습니다`,
    stop: ({ resource, machine }) => `${machine}에서 ${resource} 리소스를 중지하고 있습니다`,
    promote: ({ resource, machine }) => `${machine}에서 ${resource} 리소스를 승격하고 있습니다`,
    demote: ({ resource, machine }) => `${machine}에서 ${resource} 리소스를 강등하고 있습니다`,
  },
  ordersLost: (count) => `확정된 주문 ${count}건이 유실되었습니다`,
  ordersMissing: (nodes, count) => `확정된 주문 ${count}건이 ${list(nodes)}에 없습니다`,
  orderRefused: (nodes) => `${list(nodes)}에서 마지막 주문이 실패했습니다`,
  awaitsVote: '노드들이 쿼럼 장치의 표를 기다립니다',
  race: (nodes) => plain`${list(nodes)} 노드가 서로를 펜싱하려 합니다`,
  unnoticed: (nodes) => plain`${list(nodes)} 노드가 멈췄지만 클러스터는 아직 모릅니다`,
  lostContact: '노드 간 통신이 끊겨 응답을 기다립니다',
  regrouping: '어느 노드가 살아 있는지 서로 확인하고 있습니다',
  watchdog: (nodes) => `${list(nodes)}의 워치독이 갱신되지 않고 있습니다`,
  formed: (nodes) =>
    nodes === 1 ? '클러스터가 노드 1대로 실행 중입니다' : `노드 ${nodes}대가 클러스터를 이루었습니다`,
  needsFenceDevice: '펜스 장치가 없어 리소스를 새로 시작할 수 없습니다',
  allStopped: 'stop-all-resources 설정으로 모든 리소스가 중지되어 있습니다',
  tookOver: (nodes, time) => plain`${list(nodes)} 노드가 ${time} 만에 서비스를 넘겨받았습니다`,
  fencedAndTookOver: (fenced, nodes, time) =>
    plain`${list(fenced)} 노드가 펜싱되고 ${list(nodes)} 노드가 ${time} 만에 넘겨받았습니다`,
  cameBack: (time) => `서비스가 ${time} 만에 복구되었습니다`,
  startedButSilent: (endpoint) => `Pacemaker는 Started라고 하지만 ${endpoint}에서 응답이 없습니다`,
  startedButUnusable: (services) => `Pacemaker는 Started라고 하지만 ${list(services)} 서비스를 이용할 수 없습니다`,
  nothingAnswers: (endpoint) => `${endpoint}에서 응답이 없습니다`,
  wrongAnswer: (endpoint) => `${endpoint}에서 오류나 잘못된 내용으로 응답합니다`,
  serviceFails: '클라이언트가 서비스를 이용할 수 없습니다',
  unconfigured: '실습의 서비스가 구성되어 있지 않습니다',
  unconfiguredStep: '기존 서비스는 동작하며, 이 단계의 서비스는 아직 구성되지 않았습니다',
  pings: (node, address) => plain`${node} 노드가 ${address} 주소로 보낸 ping에 응답합니다`,
  online: (nodes) => `노드 ${nodes}대가 온라인입니다`,
  onlineAndStarted: (nodes) => `노드 ${nodes}대가 온라인이고 리소스가 모두 시작되었습니다`,
};

export const sentenceMessages: Catalog<SentenceMessages> = { en, ko };
