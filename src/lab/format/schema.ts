import * as z from 'zod/mini';
import { RULE_IDS } from '../../analysis/review/rule-ids';
import { faultSchema } from '../../faults/fault';
import { LOCKS } from '../../simulation/locks';
import { TOOL_SETS } from '../../world/tool-set';
import { LAB_FORMAT } from './features';
import { LIMITS } from './limits';
import { commandLines, promise } from './promise-schema';
import { field, list, machine, machineName, optional, translated } from './schema-fields';
import { SEARCH_KINDS } from './search-kinds';
import { STRESS_KINDS } from './stress-kinds';
import { topology } from './topology-schema';
import { WEAKNESS_IDS } from './weakness-ids';

/** The schema of `lab.yaml`. Editors and error messages take each field's description from here. */

/** Also `$node` in an entry with `each`, and the machine that runs a resource or doesn't. */
const machineReference = z
  .string()
  .check(z.regex(/^(([a-z]|\{\{ ?\w+ ?\}\})([a-z0-9-]|\{\{ ?\w+ ?\}\})*|\$node|(runs|spare)\(.+\))$/));
const anyMachine = field(machineReference, {
  en: "A machine's short name in lower case, such as node1; or runs(RESOURCE), or spare(RESOURCE) for a node that doesn't run it.",
  ko: 'node1처럼 소문자로 쓴 머신의 짧은 이름입니다. runs(리소스)는 그 리소스를 실행하는 노드, spare(리소스)는 실행하지 않는 노드입니다.',
});
const expression = z.string().check(z.maxLength(LIMITS.expression));
const seconds = z.number().check(z.minimum(0), z.maximum(LIMITS.seconds));
const command = field(z.string(), { en: 'A command line for bash.', ko: 'bash 명령 줄입니다.' });
const condition = field(expression, {
  en: "A CEL condition, such as machines.node1.hostname == 'web1'.",
  ko: "machines.node1.hostname == 'web1' 같은 CEL 조건입니다.",
});
const shows = field(expression, {
  en: 'A regular expression that the output must match; ^ and $ are the ends of a line.',
  ko: '출력과 맞아야 하는 정규 표현식입니다. ^와 $는 줄의 처음과 끝입니다.',
});
const id = field(z.string(), {
  en: 'A short name that no other entry of this list has.',
  ko: '이 목록에서 겹치지 않는 짧은 이름입니다.',
});
const word = z.union([z.string().check(z.regex(/^.{1,64}$/)), z.number()]);

const probe = z.strictObject({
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
  shows: z.optional(shows),
  limit: optional(seconds, {
    en: 'Simulated seconds after which it counts as failed; default 60.',
    ko: '이 시간(시뮬레이션 초)이 지나면 실패입니다. 기본값은 60입니다.',
  }),
});

const resource = field(expression.check(z.minLength(1)), {
  en: "A resource's id, or its agent and parameters: Filesystem directory=/srv.",
  ko: '리소스의 id, 또는 에이전트와 매개변수입니다. 예: Filesystem directory=/srv',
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
    en: 'In the replay, a failing fence device works again after at most this many seconds.',
    ko: '재생할 때 펜스 장치의 장애는 늦어도 이 시간(초)이 지나면 해제됩니다.',
  }),
  text: optional(translated, {
    en: 'Why the cluster broke. It is shown once the goal is met.',
    ko: '클러스터가 무너진 이유입니다. 목표를 달성한 뒤에 보여 줍니다.',
  }),
});

/** Checks of what the cluster does. They word their own reasons, and hints can diagnose them. */
const behaviour = z.strictObject({
  fenceable: optional(
    z.union([
      machineReference,
      z.strictObject({
        node: anyMachine,
        notBefore: optional(seconds, {
          en: 'It keeps its power for at least so many seconds.',
          ko: '적어도 이 시간(초) 동안은 전원이 유지됩니다.',
        }),
        within: optional(seconds, { en: 'It is fenced within so many seconds.', ko: '이 시간(초) 안에 펜싱됩니다.' }),
        despite: optional(faultSchema, {
          en: 'A fault that is injected first, such as that of a fence device.',
          ko: '먼저 주입할 장애입니다. 예: 펜스 장치의 장애',
        }),
      }),
    ]),
    {
      en: 'A node, or all: another node can fence it, and no other machine is hit.',
      ko: '노드 하나 또는 all입니다. 다른 노드가 그 노드를 펜싱할 수 있고, 엉뚱한 머신이 꺼지지 않습니다.',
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
  mayRun: optional(z.strictObject({ resource, on: anyMachine }), {
    en: 'No location constraint, standby or maintenance keeps the cluster from moving a resource to a node.',
    ko: '위치 제약 조건, 스탠바이, 유지보수 모드가 리소스를 그 노드로 옮기는 것을 막지 않습니다.',
  }),
  takesOver: optional(z.strictObject({ resource, on: anyMachine }), {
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
      shows: z.optional(shows),
    }),
    {
      en: 'A client on a machine gets an answer from an address.',
      ko: '머신의 클라이언트가 주소에서 응답을 받습니다.',
    },
  ),
  admits: optional(
    z.strictObject({
      machine: anyMachine,
      from: field(expression, { en: "The client's IP address.", ko: '클라이언트의 IP 주소입니다.' }),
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
  survives: optional(z.union([z.literal('all'), list(z.enum(STRESS_KINDS), 1)]), {
    en: 'The stress test has no finding for these kinds of faults, or for all. It is slow, so it belongs in the exam.',
    ko: '지정한 종류의 장애(또는 all)에서 스트레스 테스트가 문제를 찾지 못합니다. 오래 걸리므로 시험에 씁니다.',
  }),
  withstands: optional(list(z.enum(SEARCH_KINDS), 2).check(z.maxLength(2)), {
    en: 'In the exam: the search finds no harm when a fault of the first kind is followed by one of the second.',
    ko: '시험에 씁니다. 첫째 종류의 장애에 둘째 종류의 장애가 이어져도 탐색이 피해를 찾지 못합니다.',
  }),
  brokenBy: optional(z.union([list(z.enum(SEARCH_KINDS), 1), puzzle]), {
    en: "In a goal: at most two such faults of the student's harm the lab's unchanged start.",
    ko: '목표에 씁니다. 학생이 주입한 이 종류의 장애(두 개까지)가 실습의 시작 상태에 피해를 줍니다.',
  }),
});

const each = optional(list(machine, 1).check(z.maxLength(32)), {
  en: 'Repeats this entry for each of these machines, whose name replaces $node.',
  ko: '이 항목을 머신마다 반복합니다. $node 자리에 머신 이름이 들어갑니다.',
});

/** What goals and exams can both check. */
const observation = {
  holds: z.optional(condition),
  probe: optional(probe, {
    en: 'A command, run in a copy of the world, so that looking changes nothing.',
    ko: '월드의 복사본에서 실행하는 명령입니다. 학생의 머신은 바뀌지 않습니다.',
  }),
  ...behaviour.shape,
  each,
};

const check = z.strictObject({
  ...observation,
  always: optional(expression, {
    en: 'In a guard: a CEL condition that must hold at every instant since the lab began. Only undo takes a breach back.',
    ko: 'guard에 씁니다. 실습을 시작한 뒤 매 순간 참이어야 하는 CEL 조건입니다. 한 번 깨지면 되돌리기로만 복구됩니다.',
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

const goal = z.strictObject({
  id,
  level: optional(z.enum(['required', 'extended']), {
    en: 'required (default) is needed to pass; extended is what a careful administrator adds.',
    ko: 'required(기본값)는 통과에 필요하고, extended는 꼼꼼한 관리자가 더 하는 일입니다.',
  }),
  topic: optional(z.string(), {
    en: 'The id of the topic that its points count for.',
    ko: '이 목표의 점수가 집계되는 주제의 id입니다.',
  }),
  text: field(translated, { en: 'What is to be true, or the question.', ko: '이루어야 할 상태 또는 질문입니다.' }),
  succeeds: optional(commandLines, {
    en: 'Commands that must succeed in a copy, each behind a prompt: node1-3# systemctl is-active chronyd.',
    ko: '복사본에서 성공해야 하는 명령입니다. 프롬프트 뒤에 씁니다. 예: node1-3# systemctl is-active chronyd',
  }),
  neverStops: optional(resource, {
    en: 'Makes the goal a guard: this resource runs and serves its clients at every instant while the student works.',
    ko: '목표를 guard로 만듭니다. 학생이 작업하는 동안 이 리소스가 한순간도 멈추지 않고 클라이언트에 응답해야 합니다.',
  }),
  checks: optional(list(check, 1), {
    en: 'All must pass, in this order. Each has one condition, probe, answer or behaviour.',
    ko: '순서대로 모두 통과해야 합니다. 각각 조건, 프로브, 정답, 동작 검사 중 하나를 가집니다.',
  }),
  settling: optional(expression, {
    en: "While this holds, a failing goal may still come true by itself: '!idle'.",
    ko: "이 조건이 참인 동안은 목표가 저절로 이루어지기를 기다립니다. 예: '!idle'",
  }),
  latched: optional(z.boolean(), {
    en: 'Once met it stays met. Default: true for a question, else false.',
    ko: '한 번 이루면 유지됩니다. 기본값은 질문이면 true, 아니면 false입니다.',
  }),
  weight: optional(z.number().check(z.minimum(0), z.maximum(1000)), {
    en: 'The points that it is worth; default 1.',
    ko: '배점입니다. 기본값은 1입니다.',
  }),
  partial: optional(z.boolean(), {
    en: 'Each check that passes earns its share of the weight.',
    ko: '통과한 검사의 비율만큼 부분 점수를 줍니다.',
  }),
  hidden: optional(z.boolean(), {
    en: 'Students learn what it asks when they have met it, or time is up. It has no hints.',
    ko: '이루거나 시간이 끝난 뒤에야 내용이 보입니다. 힌트는 없습니다.',
  }),
  guard: optional(z.boolean(), {
    en: 'It is met at the start and must still be at the end, such as "keep the data". Its weight is 0 by default.',
    ko: '데이터 보존처럼 처음부터 이루어져 있고 끝까지 지켜야 하는 목표입니다. 기본 배점은 0입니다.',
  }),
  latent: optional(z.boolean(), {
    en: 'A fault that only the exam shows may remain when it is met, so its hints with when are still given then.',
    ko: '이룬 뒤에도 시험에서만 드러나는 결함이 남을 수 있습니다. when이 있는 힌트는 그때에도 제공됩니다.',
  }),
  tries: optional(z.int().check(z.minimum(1), z.maximum(100)), {
    en: 'How many answers the question takes; default any number. Undo and reset give none back.',
    ko: '질문에 답할 수 있는 횟수입니다. 기본값은 무제한입니다. 되돌리거나 초기화해도 횟수는 돌아오지 않습니다.',
  }),
  choices: optional(list(word, 2), {
    en: 'Answers to choose one from, each up to 64 characters.',
    ko: '하나를 고르는 보기입니다. 각각 64자까지 씁니다.',
  }),
});

const cable = z.string().check(z.regex(/^(\S+|(runs|spare)\(.+\)) \S+$/));

/** Any fault, and short forms of the frequent ones. */
const action = z.union([
  z.strictObject({
    fault: field(faultSchema, {
      en: 'Any fault (docs/reference/faults.md).',
      ko: '장애 주입 패널의 모든 장애를 쓸 수 있습니다(docs/reference/faults.md).',
    }),
  }),
  z.strictObject({
    powerOff: field(machineReference, {
      en: "Pulls a machine's plug: node1.",
      ko: '머신의 전원을 뽑습니다. 예: node1',
    }),
  }),
  z.strictObject({
    powerOn: field(machineReference, { en: 'Switches a machine on: node1.', ko: '머신을 켭니다. 예: node1' }),
  }),
  z.strictObject({
    reset: field(machineReference, {
      en: "Presses a machine's reset button: node1.",
      ko: '머신의 리셋 버튼을 누릅니다. 예: node1',
    }),
  }),
  z.strictObject({
    reboot: field(machineReference, {
      en: 'Reboots a machine in good order: node1.',
      ko: '머신을 정상 재부팅합니다. 예: node1',
    }),
  }),
  z.strictObject({
    unplug: field(cable, {
      en: 'Pulls a cable, named by machine and interface: node3 eth1.',
      ko: '머신과 인터페이스로 지정한 케이블을 뽑습니다. 예: node3 eth1',
    }),
  }),
  z.strictObject({
    plug: field(cable, {
      en: 'Plugs in a cable, named by machine and interface: node3 eth1.',
      ko: '머신과 인터페이스로 지정한 케이블을 꽂습니다. 예: node3 eth1',
    }),
  }),
  z.strictObject({ wait: field(seconds, { en: 'Lets simulated seconds pass.', ko: '시뮬레이션 초만큼 기다립니다.' }) }),
  z.strictObject({
    run: field(z.strictObject({ machine: anyMachine, command }), { en: 'Types a command.', ko: '명령을 입력합니다.' }),
  }),
]);

const hint = z.strictObject({
  goal: field(z.string(), { en: 'The id of the goal that it helps with.', ko: '이 힌트가 돕는 목표의 id입니다.' }),
  each,
  when: optional(expression, {
    en: 'The state in which it fits (CEL); the first that fits is taken. Default: always.',
    ko: '이 힌트가 맞는 상태(CEL)입니다. 처음 맞는 힌트를 씁니다. 없으면 항상 맞습니다.',
  }),
  nudge: field(translated, { en: 'Where to look.', ko: '어디를 볼지 알려 줍니다.' }),
  diagnosis: field(translated, { en: 'What is wrong.', ko: '무엇이 잘못되었는지 알려 줍니다.' }),
  command: optional(
    z.strictObject({
      machine: field(machineReference, { en: 'The machine to type on.', ko: '입력할 머신입니다.' }),
      type: command,
    }),
    {
      en: 'What to type, and where. Required unless the hint has do.',
      ko: '어디에 무엇을 입력할지 알려 줍니다. do가 없으면 필수입니다.',
    },
  ),
  do: optional(list(action, 1), {
    en: 'Instead of a command: faults and waits that meet the goal from the start.',
    ko: 'command 대신 씁니다. 시작 상태에서 목표를 이루는 장애와 대기입니다.',
  }),
});

const expected = {
  text: field(translated, { en: 'The condition in words.', ko: '조건을 설명하는 글입니다.' }),
  holds: condition,
};

const trial = z.strictObject({
  id,
  title: field(translated, { en: 'What is done to the cluster.', ko: '클러스터에 일어나는 일입니다.' }),
  weight: optional(z.number().check(z.minimum(0), z.maximum(1000)), {
    en: 'Its points. A trial with a weight must be passed to pass the lab.',
    ko: '배점입니다. 배점이 있는 시험을 통과해야 실습을 통과합니다.',
  }),
  do: optional(list(action, 1), {
    en: 'Faults, waits and commands, in this order.',
    ko: '순서대로 실행하는 장애, 대기, 명령입니다.',
  }),
  expect: field(
    list(
      z.strictObject({
        text: expected.text,
        ...observation,
        within: optional(seconds, {
          en: 'Simulated seconds after the last action by which it must hold. Required if the trial has actions.',
          ko: '마지막 동작 뒤 이 시간(시뮬레이션 초) 안에 참이 되어야 합니다. do가 있으면 반드시 씁니다.',
        }),
      }),
    ),
    { en: 'What must come true, and stay so.', ko: '참이 되어 유지되어야 하는 조건입니다.' },
  ),
  noWorse: optional(
    z.strictObject({
      strict: optional(z.boolean(), {
        en: 'SQL and NFS clients count too, and so does how many nodes can take over after a crash. The default is true.',
        ko: 'SQL과 NFS 클라이언트, 리소스 장애 뒤에 서비스를 넘겨받을 수 있는 노드 수도 비교합니다. 기본값은 true입니다.',
      }),
      after: optional(list(z.strictObject({ when: condition, machine, command })), {
        en: 'Commands that are typed in the copy first, each only if its condition holds.',
        ko: '복사본에 먼저 입력할 명령입니다. 조건이 참인 것만 입력합니다.',
      }),
    }),
    {
      en: 'No scenario of the stress test and no rule of the review is worse than before the faults of this lab. It replaces do and expect.',
      ko: '스트레스 테스트의 시나리오와 구성 검토의 규칙 가운데 이 실습의 faults를 주입하기 전보다 나빠진 것이 없습니다. do와 expect를 대신합니다.',
    },
  ),
  always: optional(z.strictObject(expected), {
    en: 'What must hold at every moment.',
    ko: '매 순간 참이어야 하는 조건입니다.',
  }),
});

const weakness = z.enum(WEAKNESS_IDS);

const tolerance = z.strictObject({
  weakness: field(weakness, { en: 'Its id.', ko: '약점의 id입니다.' }),
  resource: z.optional(resource),
  on: optional(list(machine, 1), {
    en: 'Only on these machines. A weakness that names no machine is tolerated all the same.',
    ko: '이 머신에서만 허용합니다. 특정 머신을 가리키지 않는 약점은 이 값과 관계없이 허용합니다.',
  }),
});

const symptom = z.strictObject({
  at: field(z.enum(['start', 'end']), {
    en: 'Before the solution (start) or after it (end).',
    ko: '풀이 전(start) 또는 풀이 후(end)입니다.',
  }),
  machine,
  run: command,
  shows,
});

const range = z
  .strictObject({
    from: field(z.int(), { en: 'The least whole number.', ko: '가장 작은 정수입니다.' }),
    to: field(z.int(), {
      en: 'The greatest whole number; not less than from.',
      ko: '가장 큰 정수입니다. from 이상이어야 합니다.',
    }),
  })
  .check(z.refine(({ from, to }) => from <= to, { path: ['to'] }));

export const variablesSchema = z.record(
  z.string().check(z.regex(/^[A-Za-z]\w{0,40}$/)),
  z.union([
    z.strictObject({
      oneOf: field(list(word, 1), {
        en: 'Values to draw one from, each up to 64 characters.',
        ko: '이 중 하나를 뽑습니다. 각각 64자까지 씁니다.',
      }),
    }),
    range,
  ]),
);

const handout = z.strictObject({
  from: field(z.string(), {
    en: "Its path in the lab's folder: files/httpd.conf.",
    ko: '실습 폴더 안의 경로입니다. 예: files/httpd.conf',
  }),
  machine: optional(machineName, {
    en: 'The machine that gets it. Without one it is a download beside the text.',
    ko: '파일을 둘 머신입니다. 없으면 본문 옆에서 내려받는 파일이 됩니다.',
  }),
  to: optional(z.string().check(z.regex(/^\//)), {
    en: 'Its whole path there, from /; default: its name in /root.',
    ko: '머신에서 /로 시작하는 전체 경로입니다. 기본값은 /root 아래의 같은 이름입니다.',
  }),
  mode: optional(z.string().check(z.regex(/^[0-7]{3,4}$/)), {
    en: "Its permissions in octal, in quotes: '755'.",
    ko: "따옴표로 감싼 8진수 권한입니다. 예: '755'",
  }),
});

export const labSchema = z.strictObject({
  id: field(z.string().check(z.regex(/^[a-z0-9-]+$/), z.maxLength(100)), {
    en: "The folder's name: lower-case letters, digits and hyphens.",
    ko: '폴더 이름입니다. 영문 소문자, 숫자, 하이픈을 씁니다.',
  }),
  format: optional(z.int().check(z.minimum(1), z.maximum(LAB_FORMAT)), {
    en: `The lab format that it was written for; default 1, newest ${LAB_FORMAT}. Prover demands of newer formats are only warnings.`,
    ko: `실습이 따르는 형식의 번호입니다. 기본값은 1, 최신은 ${LAB_FORMAT}입니다. 더 새로운 형식의 검증 조건은 경고로만 표시됩니다.`,
  }),
  grading: optional(z.int().check(z.minimum(1), z.maximum(LAB_FORMAT)), {
    en: 'A newer format, whose rules grade the lab. The prover still makes the demands of `format`.',
    ko: '채점 규칙만 따를 더 새로운 형식의 번호입니다. 검증 조건은 그대로 `format`을 따릅니다.',
  }),
  exercise: optional(z.string(), {
    en: 'The exercise of the course (ex01) or the place in a series. Labs are listed in this order.',
    ko: '과정의 연습 번호(ex01)나 시리즈의 순서입니다. 실습은 이 순서로 나열됩니다.',
  }),
  title: field(translated, { en: 'Its name in the list of labs.', ko: '실습 목록에 보이는 이름입니다.' }),
  duration: optional(z.int().check(z.minimum(1), z.maximum(LIMITS.seconds / 60)), {
    en: 'The minutes that a student is expected to need. It is shown in the list of labs, and is no time limit.',
    ko: '예상 소요 시간(분)입니다. 실습 목록에 표시되며, 제한 시간은 아닙니다.',
  }),
  subject: optional(z.enum(['cluster', 'fencing', 'storage', 'hypervisor']), {
    en: 'cluster, fencing, storage or hypervisor. The topology opens on that subject.',
    ko: '구성도가 처음에 보여 줄 주제(cluster, fencing, storage, hypervisor)입니다.',
  }),
  difficulty: optional(z.enum(['beginner', 'intermediate', 'advanced']), {
    en: 'beginner, intermediate or advanced. It is shown in the list of labs.',
    ko: '난이도(beginner, intermediate, advanced)입니다. 실습 목록에 표시됩니다.',
  }),
  world: field(z.string(), {
    en: "A start world (bare, ready, after-first-cluster …), or an exported world in the lab's folder (start.json.gz).",
    ko: '시작 월드(bare, ready, after-first-cluster …) 또는 실습 폴더에 내보낸 월드(start.json.gz)입니다.',
  }),
  topology: optional(topology, {
    en: 'Your own machines, networks and disks in place of those of the world bare or ready.',
    ko: 'bare 또는 ready 월드의 머신, 네트워크, 디스크를 직접 정합니다.',
  }),
  after: optional(z.string(), {
    en: 'A lab whose solution is played before this one begins.',
    ko: '이 실습을 시작하기 전에 풀이를 실행해 둘 실습입니다.',
  }),
  machines: field(list(machine, 1).check(z.maxLength(32)), {
    en: 'Machines that get a terminal, first the one to type on.',
    ko: '터미널을 열 머신입니다. 주로 입력할 머신을 먼저 씁니다.',
  }),
  variables: optional(variablesSchema, {
    en: 'Values that differ by student; {{name}} stands for one in every file. Names have letters, digits and _.',
    ko: '학생마다 다른 값입니다. 모든 파일에서 {{name}}으로 씁니다. 이름에는 영문자, 숫자, _를 씁니다.',
  }),
  files: optional(list(handout), {
    en: 'Files that are handed out, before before.sh is typed.',
    ko: 'before.sh를 실행하기 전에 나누어 주는 파일입니다.',
  }),
  faults: optional(list(action), {
    en: 'What is broken when the lab begins, after before.sh.',
    ko: 'before.sh 다음에 주입해 두는 장애입니다.',
  }),
  minutes: optional(z.number().check(z.positive(), z.maximum(LIMITS.seconds / 60)), {
    en: 'A time limit on the simulated clock: the machines are graded as they are when it ends.',
    ko: '시뮬레이션 시계 기준의 제한 시간(분)입니다. 끝나는 순간의 상태로 채점합니다.',
  }),
  freeWaits: optional(z.boolean(), {
    en: "The time limit doesn't run while a command keeps the student waiting.",
    ko: '명령이 끝나기를 기다리는 동안에는 제한 시간이 줄지 않습니다.',
  }),
  enforcesLabels: optional(z.boolean(), {
    en: 'SELinux denies web and database servers the files that have a wrong label. The default is true.',
    ko: 'SELinux가 레이블이 맞지 않는 파일에 대한 웹 서버와 데이터베이스 서버의 접근을 거부합니다. 기본값은 true입니다.',
  }),
  tools: optional(z.enum(TOOL_SETS), {
    en: 'course (pcs 0.11.5, Pacemaker 2.1.5) or current (pcs 0.12, Pacemaker 3.0): the lab is set up and done with these tools only. Without it, students choose.',
    ko: 'course(pcs 0.11.5, Pacemaker 2.1.5) 또는 current(pcs 0.12, Pacemaker 3.0)입니다. 실습의 준비와 진행에 이 버전만 사용합니다. 생략하면 학생이 선택합니다.',
  }),
  gradeAfterRestart: optional(z.boolean(), {
    en: 'Goals are graded only when the student has finished or time is up, after a restart of all machines. There are no hints.',
    ko: '학생이 끝내거나 시간이 다 되었을 때 모든 머신을 재시작한 뒤에만 채점합니다. 힌트는 없습니다.',
  }),
  passMark: optional(z.number().check(z.positive(), z.maximum(100)), {
    en: 'The percentage of the points that passes the lab. Only guards and goals marked as required must then be met.',
    ko: '합격에 필요한 점수의 비율(%)입니다. 이때는 guard와 required로 표시한 목표만 필수입니다.',
  }),
  topics: optional(
    list(
      z.strictObject({
        id,
        title: field(translated, { en: 'Its name in the score.', ko: '점수표에 보이는 이름입니다.' }),
      }),
      1,
    ),
    { en: 'Groups of goals. The score is shown for each.', ko: '목표를 묶는 주제입니다. 주제별로 점수를 보여 줍니다.' },
  ),
  locked: optional(list(z.enum(LOCKS)), {
    en: `Aids that students can't use: ${LOCKS.join(', ')}.`,
    ko: `학생이 쓸 수 없게 잠글 기능입니다: ${LOCKS.join(', ')}`,
  }),
  edition: optional(z.literal('student'), {
    en: 'Marks a copy without solutions. It is written when the lab is packed for students.',
    ko: '풀이를 뺀 사본이라는 표시입니다. 학생용으로 묶을 때 자동으로 기록됩니다.',
  }),
  goals: field(list(goal, 1), { en: 'What students are to reach.', ko: '학생이 이루어야 할 목표입니다.' }),
  hints: optional(list(hint), { en: 'Help for each goal.', ko: '목표별 힌트입니다.' }),
  unaided: optional(z.boolean(), {
    en: 'It has no hints at all, and is meant so: a test.',
    ko: '평가처럼 일부러 힌트를 두지 않은 실습입니다.',
  }),
  promises: optional(list(promise), {
    en: "What must hold under which faults. The trials are derived from the student's cluster.",
    ko: '어떤 장애에서 무엇이 유지되어야 하는지 정하는 보장 조건입니다. 시험은 학생의 클러스터에 맞추어 만들어집니다.',
  }),
  exam: optional(list(trial), {
    en: "Scripted trials on copies of the student's cluster, for what no promise can say.",
    ko: '학생 클러스터의 복사본에 장애를 일으키는 시험입니다.',
  }),
  tolerated: optional(z.union([z.literal('all'), list(z.union([weakness, tolerance]))]), {
    en: 'The weaknesses that students may leave besides those of the start (docs/reference/weaknesses.md), or all.',
    ko: '시작 상태에 있던 것 외에 학생이 남겨도 되는 약점(docs/reference/weaknesses.md) 또는 all입니다.',
  }),
  exempt: optional(list(z.string().check(z.minLength(1))), {
    en: 'The prover skips each mutant of the solution whose change, as it is printed, contains one of these texts. “without COMMAND” lets a step go unchecked, with a warning.',
    ko: '풀이의 변형 가운데, 출력되는 변경 내용에 이 글이 들어 있는 것은 검증하지 않습니다. “without 명령”이라고 쓰면 그 단계를 확인하는 목표가 없어도 경고만 합니다.',
  }),
  symptoms: optional(list(symptom), {
    en: 'What the text promises that students see; the prover looks.',
    ko: '본문이 보인다고 한 출력입니다. 검증할 때 확인합니다.',
  }),
});

export type LabFile = z.infer<typeof labSchema>;
export type Difficulty = NonNullable<LabFile['difficulty']>;
export type StageSubject = NonNullable<LabFile['subject']>;
export type TopologyFile = z.infer<typeof topology>;
export type GoalFile = z.infer<typeof goal>;
export type BehaviourFile = z.infer<typeof behaviour>;
export type CheckFile = z.infer<typeof check>;
export type TrialFile = z.infer<typeof trial>;
export type ActionFile = z.infer<typeof action>;
export type ProbeFile = z.infer<typeof probe>;
export type HandoutFile = z.infer<typeof handout>;
export type VariablesFile = z.infer<typeof variablesSchema>;
