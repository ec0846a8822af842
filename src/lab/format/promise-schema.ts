import * as z from 'zod/mini';
import { DISASTER_KINDS } from './disaster-kinds';
import { LIMITS } from './limits';
import { FAULT_KINDS } from './promised-faults';
import { list, machine, optional, translated } from './schema-fields';
import { SEARCH_KINDS } from './search-kinds';

const selector = z.string().check(z.minLength(1), z.maxLength(LIMITS.expression));

/** One command behind its prompt, or several. */
export const commandLines = z.union([z.string(), list(z.string(), 1)]);

export const promise = z.strictObject({
  id: optional(z.string(), {
    en: 'Its name in results; default promise-1, promise-2 and so on.',
    ko: '결과에 표시되는 이름입니다. 기본값은 promise-1, promise-2 순입니다.',
  }),
  title: optional(translated, {
    en: 'The promise in your words. By default it is worded from the other fields.',
    ko: '보장 조건을 설명하는 글입니다. 생략하면 다른 필드로부터 만듭니다.',
  }),
  weight: optional(z.number().check(z.minimum(0), z.maximum(1000)), {
    en: 'Its points; default 1. Even with 0 it must be kept to pass a lab without passMark.',
    ko: '배점입니다. 기본값은 1이며, passMark가 없으면 0이어도 지켜야 실습을 통과합니다.',
  }),
  chapter: optional(z.string().check(z.regex(/^[a-z0-9-]+$/), z.maxLength(100)), {
    en: "The id of the course's chapter that its tile links to. Only with keepsOrders.",
    ko: '타일에서 연결할 과정의 장(chapter) id입니다. keepsOrders와 함께만 씁니다.',
  }),
  served: optional(selector, {
    en: 'A virtual IP or a resource, whose clients get their answers again.',
    ko: '가상 IP 또는 리소스입니다. 클라이언트가 다시 응답을 받아야 합니다.',
  }),
  oneHolder: optional(selector, {
    en: 'A virtual IP or a resource, which is never active or promoted on two nodes.',
    ko: '가상 IP 또는 리소스입니다. 두 노드에서 동시에 실행되거나 승격되면 안 됩니다.',
  }),
  keepsWrites: optional(selector, {
    en: 'A virtual IP or a resource, whose clients lose no confirmed write and can go on writing.',
    ko: '가상 IP 또는 리소스입니다. 완료 응답을 받은 쓰기가 사라지지 않고, 계속 쓸 수 있어야 합니다.',
  }),
  keepsOrders: optional(z.literal(true), {
    en: "The lab's customers lose no confirmed order, and wait no longer than within. The promise is one tile, and has no other claim.",
    ko: '실습의 고객(customers)이 확정된 주문을 잃지 않고, within보다 오래 기다리지 않습니다. 이 보장 조건은 타일 하나가 되며, 다른 조건과 함께 쓸 수 없습니다.',
  }),
  staysUp: optional(list(machine, 1), {
    en: 'Machines that are neither fenced nor reset, unless the fault itself takes them down.',
    ko: '펜싱되거나 리셋되면 안 되는 머신입니다. 장애가 직접 중단시킨 머신은 제외합니다.',
  }),
  keepsQuorum: optional(z.literal(true), {
    en: 'Exactly one partition of each cluster has quorum.',
    ko: '클러스터마다 정확히 한 파티션이 쿼럼을 가집니다.',
  }),
  fencedBy: optional(selector, {
    en: 'A fence agent or device, which is the one that fences the lost node.',
    ko: '펜스 에이전트 또는 장치입니다. 이것이 장애 노드를 펜싱해야 합니다.',
  }),
  succeeds: optional(commandLines, {
    en: 'Commands that succeed once the cluster has dealt with the fault: host# curl -f 192.168.90.200.',
    ko: '클러스터가 장애를 처리한 뒤에 성공해야 하는 명령입니다. 예: host# curl -f 192.168.90.200',
  }),
  keepsGoals: optional(z.union([z.literal('all'), list(z.string(), 1)]), {
    en: "The ids of goals that are met again once the fault is over, or all for the required ones that aren't latched.",
    ko: '장애가 끝난 뒤에도 이루어져 있어야 하는 목표의 id입니다. all은 latched가 아닌 모든 필수 목표입니다.',
  }),
  under: optional(list(z.enum([...FAULT_KINDS, ...DISASTER_KINDS]), 1), {
    en: 'The kinds of faults, which are tried one at a time (docs/reference/promises.md), or with keepsOrders the kinds of disasters (docs/reference/disasters.md).',
    ko: '하나씩 시험할 장애의 종류입니다(docs/reference/promises.md). keepsOrders에는 다른 종류를 씁니다(docs/reference/disasters.md).',
  }),
  underBoth: optional(list(z.enum(SEARCH_KINDS), 2).check(z.maxLength(2)), {
    en: 'Two kinds of faults. One is tried at many moments of the recovery from the other, in both orders where possible.',
    ko: '장애의 종류 두 가지입니다. 한 장애에서 복구하는 여러 시점에 다른 장애를 주입하며, 가능하면 두 순서를 모두 시험합니다.',
  }),
  on: optional(list(machine, 1), {
    en: "The machines that the faults in under hit. Default: every node that serves no shared disks or, without a cluster, the lab's machines but the host.",
    ko: 'under의 장애를 주입할 머신입니다. 기본값은 공유 디스크를 제공하지 않는 모든 노드이며, 클러스터가 없으면 호스트를 제외한 실습의 머신입니다.',
  }),
  within: optional(z.number().check(z.minimum(0), z.maximum(900)), {
    en: 'The longest outage, and the time that the cluster gets to deal with a fault, in seconds; default 120, at most 900. It does not limit the outage of a restart.',
    ko: '허용하는 최대 중단 시간이자 클러스터가 장애를 처리할 시간(초)입니다. 기본값은 120, 최댓값은 900입니다. restart로 인한 중단에는 적용되지 않습니다.',
  }),
});

export type { PromisedFault } from './promised-faults';
export type PromiseFile = z.infer<typeof promise>;
