import type { Catalog } from '../../../../text/translated';

const en = {
  term: {
    preference: 'location',
    attribute: 'attribute',
    stickiness: 'stickiness',
    resource: 'colocation',
    agent: 'agent',
    failures: 'failures',
    other: 'other',
  },
  scores: (resource: string) => `Scores of ${resource}`,
  tie: (resource: string) => `Tie: ${resource} stays`,
  promotionScores: (resource: string) => `Promotion scores of ${resource}`,
  score: (resource: string, node: string, total: string) => `${resource} scores ${total} on ${node}.`,
  was: (total: string) => `was ${total}`,
  arrow: { with: 'with', apart: 'not with', start: 'then start', stop: 'then stop' },
  optional: 'optional',
  constraint: {
    with: (from: string, to: string) => `${from} is placed with ${to}.`,
    apart: (from: string, to: string) => `${from} is kept apart from ${to}.`,
    start: (from: string, to: string) => `${to} starts after ${from}.`,
    stop: (from: string, to: string) => `${to} stops after ${from}.`,
  },
  inRole: { promoted: (id: string) => `promoted ${id}`, unpromoted: (id: string) => `unpromoted ${id}` },
  turn: { start: 'start', stop: 'stop' },
  turnOf: {
    start: (resource: string, turn: number) => `${resource} was number ${turn} to start.`,
    stop: (resource: string, turn: number) => `${resource} was number ${turn} to stop.`,
  },
  disabled: 'disabled',
  hold: { standby: 'standby', maintenance: 'maintenance' },
  ban: {
    location: (resource: string) => `${resource} banned`,
    promotion: 'no promotion',
    threshold: 'limit reached',
    failure: (resource: string, operation: string) => `${resource} ${operation} failed`,
  },
  tooSmall: 'too small',
  promoted: 'promoted',
  firewall: 'firewall',
  wait: { monitor: 'next monitor', monitoring: 'monitoring', dampen: 'dampen' },
  notAtBoot: 'no start at boot',
  heldWrites: { now: 'writes wait', earlier: 'writes waited' },
  priority: 'priority',
  formerPriority: 'former priority',
  failures: 'failures',
  failCount: (node: string, count: string, threshold: string) =>
    `Failures on ${node}: ${count}. The limit is ${threshold}.`,
  capacity: (node: string, name: string, size: number, used: number) =>
    `${node} has ${size} ${name}, and its resources need ${used}.`,
  gateway: 'gateway',
  uplink: {
    up: (node: string) => `${node} reaches the gateway.`,
    down: (node: string) => `${node} doesn't reach the gateway.`,
  },
};

const ko: typeof en = {
  term: {
    preference: '위치',
    attribute: '속성',
    stickiness: '스티키니스',
    resource: '코로케이션',
    agent: '에이전트',
    failures: '실패',
    other: '기타',
  },
  scores: (resource) => `${resource}의 점수`,
  tie: (resource) => `동점: ${resource} 유지`,
  promotionScores: (resource) => `${resource}의 승격 점수`,
  score: (resource, node, total) => `${node}에서 ${resource}의 점수는 ${total}입니다.`,
  was: (total) => `이전 ${total}`,
  arrow: { with: '따라감', apart: '피함', start: '다음에 시작', stop: '다음에 중지' },
  optional: '선택 사항',
  constraint: {
    with: (from, to) => `${from} 리소스는 ${to} 리소스를 따라 배치됩니다.`,
    apart: (from, to) => `${from} 리소스는 ${to} 리소스를 피해 배치됩니다.`,
    start: (from, to) => `${to} 리소스는 ${from} 다음에 시작됩니다.`,
    stop: (from, to) => `${to} 리소스는 ${from} 다음에 중지됩니다.`,
  },
  inRole: { promoted: (id) => `승격된 ${id}`, unpromoted: (id) => `승격되지 않은 ${id}` },
  turn: { start: '시작', stop: '중지' },
  turnOf: {
    start: (resource, turn) => `${resource} 리소스는 ${turn}번째로 시작되었습니다.`,
    stop: (resource, turn) => `${resource} 리소스는 ${turn}번째로 중지되었습니다.`,
  },
  disabled: '비활성화',
  hold: { standby: '스탠바이', maintenance: '유지보수' },
  ban: {
    location: (resource) => `${resource} 금지`,
    promotion: '승격 금지',
    threshold: '한도 도달',
    failure: (resource, operation) => `${resource} ${operation} 실패`,
  },
  tooSmall: '용량 부족',
  promoted: '승격됨',
  firewall: '방화벽',
  wait: { monitor: '다음 모니터', monitoring: '모니터 실행', dampen: 'dampen' },
  notAtBoot: '부팅 시 시작 안 함',
  heldWrites: { now: '쓰기 대기 중', earlier: '쓰기 대기 끝남' },
  priority: '우선순위',
  formerPriority: '이전 우선순위',
  failures: '실패',
  failCount: (node, count, threshold) => `${node}의 실패 횟수는 ${count}이고 한도는 ${threshold}입니다.`,
  capacity: (node, name, size, used) => `${node}의 ${name} 용량은 ${size}이고 리소스에 필요한 양은 ${used}입니다.`,
  gateway: '게이트웨이',
  uplink: {
    up: (node) => `${node} 노드는 게이트웨이와 연결되어 있습니다.`,
    down: (node) => `${node} 노드는 게이트웨이와 연결되어 있지 않습니다.`,
  },
};

export type PlacementMessages = typeof en;

export const placementMessages: Catalog<PlacementMessages> = { en, ko };
