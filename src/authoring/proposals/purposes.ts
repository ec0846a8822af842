/** Says what the usual settings are for, as an instructor would. */
import type { Translated } from '../../text/translated';
import type { Change } from './state-changes';

type Wording = (value: string, label: string, ...names: string[]) => Translated;

const FENCED = { ko: '스스로를 펜싱합니다', en: 'fence themselves' };
const WITHOUT_QUORUM = new Map<string, Translated>([
  ['stop', { ko: '리소스를 중지합니다', en: 'stop their resources' }],
  ['freeze', { ko: '실행 중인 리소스만 유지합니다', en: 'keep their resources, and take over no others' }],
  ['ignore', { ko: '쿼럼이 있는 것처럼 계속 동작합니다', en: 'go on as if they had it' }],
  ['demote', { ko: '승격된 리소스를 강등하고 나머지를 중지합니다', en: 'demote what they can, and stop the rest' }],
  ['suicide', FENCED],
  ['fence', FENCED],
]);

/** Each pattern is for `key=value`. */
const PURPOSES: readonly (readonly [RegExp, Wording])[] = [
  [
    /^parameter device=\//,
    (device, label) => ({ ko: `${label} 리소스가 ${device} 장치를 사용합니다`, en: `${label} uses ${device}` }),
  ],
  [
    /^parameter clientspec=\d/,
    (clients, label) => ({
      ko: `${label} 리소스가 ${clients} 클라이언트만 허용합니다`,
      en: `${label} admits only clients from ${clients}`,
    }),
  ],
  [
    /^parameter pcmk_delay_\w+=> 0$/,
    (_, label) => ({ ko: `${label} 장치가 잠시 기다린 뒤에 펜싱합니다`, en: `${label} waits before it fences` }),
  ],
  [
    /^meta migration-threshold=[1-9]/,
    (count, label) => ({
      ko: `${label} 리소스는 ${count}번 실패하면 다른 노드로 옮겨 갑니다`,
      en: `${label} leaves a node after ${count === '1' ? 'one failure' : `${count} failures`}`,
    }),
  ],
  [
    /^meta failure-timeout=[1-9]\d*[a-z]/,
    (time, label) => ({
      ko: `${label} 리소스의 실패 기록이 ${time} 뒤에 지워집니다`,
      en: `the failures of ${label} expire after ${time}`,
    }),
  ],
  [/^property stonith-enabled=true/, () => ({ ko: '펜싱이 켜져 있습니다', en: 'the cluster has fencing switched on' })],
  [
    /^property stonith-enabled=false/,
    () => ({ ko: '펜싱이 꺼져 있습니다', en: 'the cluster has fencing switched off' }),
  ],
  [
    /^parameter host_list=\S/,
    (hosts, label) => ({
      ko: `${label} 리소스가 ${hosts} 주소에 도달할 수 있는지 감시합니다`,
      en: `${label} watches whether ${hosts} can be reached`,
    }),
  ],
  [
    /^property no-quorum-policy=(stop|freeze|ignore|demote|suicide|fence)$/,
    (policy) => ({
      ko: `쿼럼을 잃은 노드는 ${WITHOUT_QUORUM.get(policy)?.ko}`,
      en: `the nodes that lose quorum ${WITHOUT_QUORUM.get(policy)?.en}`,
    }),
  ],
  [
    /^property maintenance-mode=(true|false)$/,
    (value) =>
      value === 'true'
        ? { ko: '클러스터가 유지보수 모드입니다', en: 'the cluster is in maintenance mode' }
        : { ko: '클러스터가 유지보수 모드가 아닙니다', en: 'the cluster is not in maintenance mode' },
  ],
  [
    /^property priority-fencing-delay=[1-9]/,
    (time) => ({
      ko: `우선순위가 높은 노드에 대한 펜싱은 ${time} 늦게 시작됩니다`,
      en: `the node with the higher priority gets a head start of ${time} in a fence race`,
    }),
  ],
  [
    /^(?:default|meta) resource-stickiness=[1-9I]/,
    (score, label) => ({
      ko: `${label && `${label} `}리소스가 실행 중인 노드에 머무릅니다(stickiness ${score})`,
      en: `${label ? `${label} stays on its node` : 'the resources stay on their nodes'}, with a stickiness of ${score}`,
    }),
  ],
  [
    /^op (start|stop|monitor|promote|demote) timeout=[1-9]/,
    (time, label, operation) => ({
      ko: `${label} 리소스의 ${operation} 작업 제한 시간이 ${time}입니다`,
      en: `the ${operation} operation of ${label} may take ${time}`,
    }),
  ],
  [
    /^op (start|stop|monitor) on-fail=[a-z]/,
    (reaction, label, operation) => ({
      ko: `${label} 리소스의 ${operation} 작업이 실패하면 클러스터가 ${reaction} 정책으로 대응합니다`,
      en: `the cluster answers a failed ${operation} of ${label} with "${reaction}"`,
    }),
  ],
  [
    /^setting corosync totem\.token=\d/,
    (ms) => ({ ko: `토큰 타임아웃이 ${ms}ms입니다`, en: `the token timeout is ${ms} ms` }),
  ],
  [
    /^setting corosync (\S+)\/ring(\d)_addr=/,
    (address, _, node, link) => ({
      ko: `${node} 노드의 ${link}번 링크 주소가 ${address}입니다`,
      en: `the address of ${node} on link ${link} is ${address}`,
    }),
  ],
  [
    /^setting corosync quorum\.device\.net\.host=/,
    (host) => ({ ko: `${host}의 쿼럼 장치를 사용합니다`, en: `the cluster uses the quorum device on ${host}` }),
  ],
  [
    /^setting corosync quorum\.device\.net\.algorithm=/,
    (name) => ({ ko: `쿼럼 장치가 ${name} 알고리즘을 사용합니다`, en: `the quorum device uses the algorithm ${name}` }),
  ],
  [
    /^setting httpd Listen=/,
    (port) => ({ ko: `Apache가 ${port} 포트에서 요청을 받습니다`, en: `Apache listens on ${port}` }),
  ],
  [
    /^setting httpd SetHandler for (\S+)=server-status/,
    (_value, _, path) => ({
      ko: `Apache가 ${path} 경로로 상태 페이지를 제공합니다`,
      en: `Apache shows its status at ${path}`,
    }),
  ],
];

export function purposeOf({ key, value, label, range }: Change): Translated | undefined {
  if (typeof value !== 'string' || range) return undefined;

  for (const [pattern, wording] of PURPOSES) {
    const match = pattern.exec(`${key}=${value}`);
    if (match) return wording(value, label, ...match.slice(1));
  }
  return undefined;
}
