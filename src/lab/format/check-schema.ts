import * as z from 'zod/mini';
import { RULE_IDS } from '../../analysis/review/rule-ids';
import { faultSchema } from '../../faults/fault';
import { action } from './action-schema';
import {
  anyMachine,
  command,
  condition,
  each,
  expression,
  field,
  list,
  machineReference,
  optional,
  resource,
  seconds,
  translated,
} from './schema-fields';
import { SEARCH_KINDS } from './search-kinds';
import { STRESS_KINDS } from './stress-kinds';
import { WEAKNESS_IDS } from './weakness-ids';

/** The schema of what a goal or a trial checks. */

export const probe = z.strictObject({
  machine: anyMachine,
  run: command,
  user: optional(z.string(), {
    en: 'The account that types it; default root.',
    ko: '명령을 입력하는 계정입니다. 기본값은 root입니다.',
  }),
  status: optional(z.number(), {
    en: 'The exit status that is wanted; default 0.',
    ko: '기대하는 종료 코드입니다. 기본값은 0입니다.',
  }),
  shows: optional(expression, {
    en: 'A regular expression that the standard output must match; ^ and $ are the ends of a line.',
    ko: '표준 출력과 맞아야 하는 정규 표현식입니다. ^와 $는 줄의 처음과 끝입니다.',
  }),
  limit: optional(seconds, {
    en: 'Simulated seconds after which it counts as failed; default 60.',
    ko: '이 시간(시뮬레이션 초)이 지나면 실패입니다. 기본값은 60입니다.',
  }),
});

const rules = list(z.enum(RULE_IDS), 1);

const puzzle = z.strictObject({
  faults: field(list(z.enum(SEARCH_KINDS), 1), {
    en: 'The kinds of faults that the student may choose from.',
    ko: '학생이 고를 수 있는 장애의 종류입니다.',
  }),
  harm: optional(z.enum(['stays-down', 'active-twice', 'lost-writes']), {
    en: 'The harm that counts. By default, any does.',
    ko: '인정하는 피해입니다. 생략하면 모든 피해를 인정합니다.',
  }),
  fenceOutage: optional(seconds, {
    en: 'The student must repair a failing fence device. In the replay, that happens after at most this many seconds.',
    ko: '펜스 장치의 장애는 학생이 해제해야 합니다. 재생할 때는 늦어도 이 시간(초)이 지나면 해제됩니다.',
  }),
  text: optional(translated, {
    en: 'Why the cluster broke. It is shown once the goal is met.',
    ko: '클러스터가 무너진 이유입니다. 목표를 달성한 뒤에 보여 줍니다.',
  }),
});

const takeover = z.strictObject({
  resource,
  on: field(z.union([machineReference, list(machineReference, 1)]), {
    en: 'A node, a list of nodes, or all.',
    ko: '노드 하나, 노드 목록 또는 all입니다.',
  }),
  only: optional(z.boolean(), {
    en: 'The service must not come to run on any other node.',
    ko: '그 밖의 노드에서는 서비스가 실행되지 않아야 합니다.',
  }),
});

const share = z.strictObject({
  machine: anyMachine,
  directory: field(expression, {
    en: 'The exported directory. `*` stands for any text.',
    ko: '내보내는 디렉터리입니다. `*`는 임의의 글을 대신합니다.',
  }),
  to: field(expression, {
    en: "The clients' network, such as 192.168.90.0/24.",
    ko: '192.168.90.0/24 같은 클라이언트 네트워크입니다.',
  }),
  writable: optional(z.boolean(), {
    en: 'Whether the export allows writing. By default, either passes.',
    ko: '쓰기를 허용해야 하는지 여부입니다. 생략하면 어느 쪽이든 통과합니다.',
  }),
});

export const allowance = z.strictObject({
  mayChange: optional(list(expression.check(z.minLength(1))), {
    en: '`file PATH` lets the data there change.',
    ko: '`file PATH`는 그 경로의 데이터 변경을 허용합니다.',
  }),
  mayAdd: optional(list(expression.check(z.minLength(1))), {
    en: 'Not needed: an addition that does no harm always passes.',
    ko: '쓰지 않아도 됩니다. 해가 없는 추가는 항상 통과합니다.',
  }),
  tolerated: optional(list(z.enum(WEAKNESS_IDS)), {
    en: 'The weaknesses that may be new.',
    ko: '새로 생겨도 되는 약점입니다.',
  }),
});

/** Checks of what the cluster does. They word their own reasons, and hints can diagnose them. */
export const behaviour = z.strictObject({
  fenceable: optional(
    z.union([
      machineReference,
      z.strictObject({
        node: anyMachine,
        notBefore: optional(seconds, {
          en: 'It is fenced no sooner than after so many seconds.',
          ko: '적어도 이 시간(초) 동안은 펜싱되지 않습니다.',
        }),
        within: optional(seconds, { en: 'It is fenced within so many seconds.', ko: '이 시간(초) 안에 펜싱됩니다.' }),
        despite: optional(faultSchema, {
          en: 'A fault that is injected first, such as that of a fence device.',
          ko: '먼저 주입할 장애입니다. 예: 펜스 장치의 장애',
        }),
      }),
    ]),
    {
      en: 'A node, or all: another node can fence it, and no other machine is hit. Its fallback devices are tried too (docs/reference/judge.md).',
      ko: '노드 하나 또는 all입니다. 다른 노드가 그 노드를 펜싱할 수 있고, 엉뚱한 머신이 꺼지지 않습니다. 예비 장치도 시험합니다(docs/reference/judge.md).',
    },
  ),
  running: optional(z.union([resource, z.strictObject({ resource, on: anyMachine })]), {
    en: 'A resource runs, anywhere or on a given node.',
    ko: '리소스가 어느 노드에서든, 또는 지정한 노드에서 실행됩니다.',
  }),
  works: optional(resource, {
    en: "The service that a resource belongs to works for its clients, as the topology's client sees it.",
    ko: '리소스가 속한 서비스가 클라이언트 입장에서 동작합니다. 구성도의 클라이언트와 같은 기준입니다.',
  }),
  notReused: optional(
    z.strictObject({
      groups: optional(list(z.string()), {
        en: 'Volume groups, with their volumes.',
        ko: '볼륨 그룹과 그 볼륨입니다.',
      }),
      directories: optional(list(z.string()), {
        en: 'The file systems on these mount points.',
        ko: '이 마운트 지점에 있는 파일 시스템입니다.',
      }),
      mirror: optional(z.boolean(), { en: 'The DRBD mirror that was brought up.', ko: '새로 올린 DRBD 미러입니다.' }),
      addressOf: optional(resource, { en: "This server's virtual IP.", ko: '이 서버의 가상 IP입니다.' }),
    }),
    {
      en: "None of these is from before the lab, unless it was in the same place at the start. A step adds it to its exercise's goals by itself.",
      ko: '실습 전에 만든 것을 가져다 쓰지 않습니다. 시작할 때부터 같은 자리에 있던 것은 예외입니다. 단계의 연습 목표에는 자동으로 추가됩니다.',
    },
  ),
  stillWorks: optional(
    z.strictObject({
      except: optional(list(resource), { en: 'The services that may end.', ko: '없어져도 되는 서비스입니다.' }),
    }),
    {
      en: 'Each service that worked at the start still does, with the same addresses, directories and content. In a goal, it also gives each a tile in the test.',
      ko: '시작할 때 동작하던 모든 서비스가 같은 주소, 디렉터리, 내용으로 계속 동작합니다. 목표에 쓰면 시험에 서비스마다 타일이 생깁니다.',
    },
  ),
  mayRun: optional(z.strictObject({ resource, on: anyMachine }), {
    en: 'No location constraint, standby or maintenance keeps the cluster from moving a resource to a node.',
    ko: '위치 제약 조건, 스탠바이, 유지보수 모드가 리소스를 그 노드로 옮기는 것을 막지 않습니다.',
  }),
  takesOver: optional(takeover, {
    en: 'A node, or all, can take over: the service is put there in a copy, and a client is served.',
    ko: '노드 하나 또는 all이 서비스를 넘겨받을 수 있습니다. 복사본에서 서비스를 그 노드로 옮기고 클라이언트가 응답을 받는지 확인합니다.',
  }),
  servedAt: optional(
    z.strictObject({
      address: field(expression, {
        en: 'An http(s) URL, HOST:PORT, or a host to ping.',
        ko: 'http(s) URL, 호스트:포트, 또는 ping을 보낼 호스트입니다.',
      }),
      from: anyMachine,
      shows: optional(expression, {
        en: 'Only with a URL: a regular expression that the page must match.',
        ko: 'URL에만 씁니다. 페이지의 내용과 맞아야 하는 정규 표현식입니다.',
      }),
    }),
    {
      en: 'A client on a machine gets an answer from an address.',
      ko: '머신의 클라이언트가 주소에서 응답을 받습니다.',
    },
  ),
  reachable: optional(resource, {
    en: 'This server answers at a virtual IP that moves with it, for each machine of that network outside the cluster.',
    ko: '이 서버가 함께 이동하는 가상 IP에서, 그 네트워크에 있는 클러스터 밖의 모든 머신에 응답합니다.',
  }),
  exports: optional(share, {
    en: 'An NFS server exports a directory to a whole network, and to no address outside it.',
    ko: 'NFS 서버가 디렉터리를 네트워크 전체에 내보내고, 그 밖의 주소에는 내보내지 않습니다.',
  }),
  admits: optional(
    z.strictObject({
      machine: anyMachine,
      from: field(expression, {
        en: "The client's IP address, or a whole network such as 192.168.90.0/24.",
        ko: '클라이언트의 IP 주소, 또는 192.168.90.0/24 같은 네트워크 전체입니다.',
      }),
      only: optional(z.boolean(), { en: 'Other addresses must be refused.', ko: '그 밖의 주소는 거부해야 합니다.' }),
      port: field(z.int().check(z.minimum(1), z.maximum(65_535)), { en: 'A TCP port.', ko: 'TCP 포트입니다.' }),
    }),
    {
      en: "A connection gets through a machine's firewall, now and after a reboot in a copy. No server has to listen.",
      ko: '지금도, 복사본을 재부팅한 뒤에도 연결이 머신의 방화벽을 통과합니다. 서버가 실행 중일 필요는 없습니다.',
    },
  ),
  startsBefore: optional(list(resource, 2), {
    en: 'Each resource must start before the next, by groups or order constraints.',
    ko: '그룹이나 순서 제약 조건에 따라 각 리소스가 다음 리소스보다 먼저 시작합니다.',
  }),
  state: optional(z.record(expression, z.record(expression, z.union([expression, z.number(), z.boolean()]))), {
    en: 'Values that the cluster, a resource or machines hold, however they were set: {node1-3: {service pcsd enabled: true}}.',
    ko: '설정한 방법과 관계없이 클러스터, 리소스, 머신에 적용되어 있어야 하는 값입니다. 예: {node1-3: {service pcsd enabled: true}}',
  }),
  reviewed: optional(
    z.union([
      z.literal('all'),
      rules,
      z.strictObject({ except: field(rules, { en: 'All rules but these.', ko: '이 규칙을 제외한 모든 규칙입니다.' }) }),
    ]),
    {
      en: 'The configuration review has no finding for these rules (docs/reference/review-rules.md), or for all.',
      ko: '지정한 규칙(docs/reference/review-rules.md) 또는 all에 대해 구성 검토가 문제를 찾지 못합니다.',
    },
  ),
  unharmed: optional(allowance, {
    en: "The service's data is as it was at the start, nothing is active twice, and neither the review nor the firewalls show a new weakness. No fault is tried.",
    ko: '서비스 데이터가 시작 상태 그대로이고, 이중으로 실행되는 것이 없으며, 구성 검토와 방화벽에 새로운 약점이 없습니다. 장애는 주입하지 않습니다.',
  }),
  survives: optional(z.union([z.literal('all'), list(z.enum(STRESS_KINDS), 1)]), {
    en: 'The stress test has no finding for these kinds of faults, or for all. It is slow, so it belongs in a trial.',
    ko: '지정한 종류의 장애(또는 all)에서 스트레스 테스트가 문제를 찾지 못합니다. 오래 걸리므로 실습의 테스트에 씁니다.',
  }),
  withstands: optional(list(z.enum(SEARCH_KINDS), 2).check(z.maxLength(2)), {
    en: 'In a trial: the search finds no harm when a fault of the first kind is followed by one of the second. Only the second can be fence-outage.',
    ko: '실습의 테스트에 씁니다. 첫째 종류의 장애에 둘째 종류의 장애가 이어져도 탐색이 피해를 찾지 못합니다. fence-outage 장애는 둘째에만 쓸 수 있습니다.',
  }),
  brokenBy: optional(z.union([list(z.enum(SEARCH_KINDS), 1), puzzle]), {
    en: "In a goal: at most two such faults of the student's harm the lab's unchanged start.",
    ko: '목표에 씁니다. 학생이 주입한 이 종류의 장애(두 개까지)가 실습의 시작 상태에 피해를 줍니다.',
  }),
});

/** What goals and exams can both check. */
export const observation = {
  holds: z.optional(condition),
  probe: optional(probe, {
    en: 'A command, run in a copy of the world, so that looking changes nothing.',
    ko: '월드의 복사본에서 실행하는 명령입니다. 학생의 머신은 바뀌지 않습니다.',
  }),
  ...behaviour.shape,
  each,
};

export const check = z.strictObject({
  ...observation,
  after: optional(list(action, 1), {
    en: 'Faults, waits and commands. The check is made in a copy, after them. It fails if a command does.',
    ko: '장애, 대기, 명령입니다. 복사본에서 이를 실행한 뒤에 검사하며, 명령이 실패하면 검사도 실패합니다.',
  }),
  beforeRestart: optional(z.boolean(), {
    en: 'With gradeAfterRestart: the check is made on the machines as the student left them.',
    ko: 'gradeAfterRestart 실습에 씁니다. 학생이 작업을 끝낸 상태 그대로의 머신에서 검사합니다.',
  }),
  part: optional(z.string().check(z.minLength(1)), {
    en: 'With gradeAfterRestart: the name of a part of the goal. Each part earns an equal share. The checks without a name are the main part, without which the goal earns nothing.',
    ko: 'gradeAfterRestart 실습에 씁니다. 목표를 나눈 부분의 이름이며, 부분마다 배점이 같습니다. 이름이 없는 검사는 핵심 부분이고, 여기서 실패하면 0점입니다.',
  }),
  always: optional(expression, {
    en: "In a guard, or with gradeAfterRestart: a CEL condition that must hold at every instant since the lab began. A breach can't be repaired, only undone.",
    ko: 'guard나 gradeAfterRestart 실습에 씁니다. 실습을 시작한 뒤 매 순간 참이어야 하는 CEL 조건입니다. 한 번 깨지면 고칠 수 없고, 그 전으로 되돌려야 합니다.',
  }),
  answer: optional(expression, {
    en: "Makes the goal's text a question. A CEL expression computes the right answer: machines.node1.cluster.dc.",
    ko: '목표의 글을 질문으로 만듭니다. machines.node1.cluster.dc 같은 CEL 식이 정답을 계산합니다.',
  }),
  otherwise: optional(translated, {
    en: 'What is missing, said when this is the first check that fails. Required with holds, always, probe and answer.',
    ko: '이 검사에서 처음 실패했을 때 무엇이 빠졌는지 알려 주는 글입니다. holds, always, probe, answer에는 반드시 씁니다.',
  }),
});
