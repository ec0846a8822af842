import type { CheckFile, GoalFile, TrialFile } from '../../lab/format/schema';
import type { Base } from '../bases';
import type { Site } from '../site';

/**
 * The goals and the exam of release 0.4.0. `{{name}}` is filled in afterwards.
 */

/** Students may swap a server's agent for its unit, or the other way round. */
const SERVERS = {
  http: "(resources('apache') + resources('systemd:httpd') + resources('service:httpd'))",
  nfs: "(resources('nfsserver') + resources('systemd:nfs-server'))",
};
const ADDRESS = 'IPaddr2 ip={{address}}';
const HOLDER = `runs(${ADDRESS})`;

const SERVED = { ko: '클라이언트가 서비스를 이용할 수 있습니다.', en: 'Clients can use the service.' };
const ALL_ONLINE = { ko: '모든 노드가 온라인입니다.', en: 'Every node is online.' };
const NOT_WELL = {
  ko: '서비스는 응답하지만 클러스터가 정상 상태가 아닙니다.',
  en: "The service answers, but the cluster isn't in full working order.",
};

const served = ({ protocol }: Base): CheckFile =>
  protocol === 'http'
    ? { servedAt: { address: 'http://{{address}}/records.txt', from: '{{client}}', shows: '{{record}}' } }
    : {
        probe: {
          machine: '{{client}}',
          run: 'd=$(mktemp -d) && mount -o soft,retry=0 {{address}}:/ $d && grep {{record}} $d/records.txt && touch $d/.check',
          limit: 120,
        },
      };

const forAll = ({ nodes }: Site, condition: (node: string) => string, operator = '&&') =>
  nodes.toSorted().map(condition).join(` ${operator} `);

const allOnline = (site: Site) =>
  forAll(site, (node) => `size(machines.${node}.cluster.online) == ${site.nodes.length}`);

/** `isAcute`: the first goal is open at the start. Otherwise only the exam shows what is wrong. */
export function goalsOf(base: Base, site: Site, isAcute: boolean): GoalFile[] {
  const cluster = 'machines.{{a}}.cluster';
  const servers = SERVERS[base.protocol];
  const health = [
    allOnline(site),
    `size(${cluster}.standby + ${cluster}.maintenance) == 0`,
    `${servers}.exists(r, r.machines == resource('${ADDRESS}').machines && size(r.machines) == 1)`,
    `${cluster}.resources.all(id, ${cluster}.resources[id].managed)`,
    ...(base.health ? [base.health] : []),
  ];
  const records = '{{directory}}/records.txt';
  const isJoining = (node: string) =>
    `machines.${node}.booting || (size(machines.${node}.cluster.members) > size(machines.${node}.cluster.online))`;
  return [
    {
      id: 'service',
      ...(!isAcute && { guard: true }),
      latent: true,
      text: {
        ko: '서비스가 클러스터의 관리 아래 실행되고, 모든 노드가 정상입니다.',
        en: 'The cluster runs the service, and every node is in working order.',
      },
      // A cluster that can't fence a node is never idle.
      settling: `(!idle && ${allOnline(site)}) || ${forAll(site, isJoining, '||')}`,
      checks: [
        { ...served(base), otherwise: { ko: '서비스를 이용할 수 없습니다.', en: 'The service is unavailable.' } },
        ...health.map((holds) => ({ holds, otherwise: NOT_WELL })),
      ],
    },
    {
      id: 'keep',
      guard: true,
      text: { ko: '서비스의 리소스와 데이터를 보존합니다.', en: "The service's resources and data are kept." },
      checks: [
        {
          // While no node runs the cluster, there is no configuration to ask.
          holds: `size(resources('IPaddr2') + resources('stonith')) == 0 || (size(${servers}) > 0 && size(resources('IPaddr2')) > 0)`,
          otherwise: { ko: '서비스의 리소스가 없어졌습니다.', en: 'A resource of the service is gone.' },
        },
        {
          holds:
            base.storage === 'local'
              ? forAll(site, (node) => `file('${node}', '${records}').contains('{{record}}')`, '||')
              : `!${servers}.exists(r, r.machines.exists(m, !file(m, '${records}').contains('{{record}}')))`,
          otherwise: { ko: '서비스의 데이터가 없어졌습니다.', en: "The service's data is gone." },
        },
      ],
    },
  ];
}

/** The cheapest trials come first, because the prover stops at the first that fails. */
export function examOf(base: Base, site: Site): TrialFile[] {
  const { nodes } = site;
  const serves = (within: number) => ({ within, text: SERVED, ...served(base) });
  const nobodyRestarts = {
    text: { ko: '어떤 노드도 재시작되지 않습니다.', en: 'No node is restarted.' },
    holds: forAll(site, (node) => `machines.${node}.running`),
  };
  const runsOn = (node: string, within: number) => ({
    within,
    text: { ko: `서비스가 ${node}에서 실행됩니다.`, en: `The service runs on ${node}.` },
    running: { resource: ADDRESS, on: node },
  });
  const standBy = (node: string) => ({
    run: {
      machine: node,
      command: nodes.flatMap((other) => (other === node ? [] : `crm_standby -N ${other} -v on`)).join('; '),
    },
  });
  // A stale copy has the old record too, so a mirror must also serve what was written just now.
  const isMirrored = base.storage === 'mirrored';
  const write = (isMirrored ? nodes : []).map((machine) => ({
    run: { machine, command: 'mountpoint -q {{directory}} && echo written > {{directory}}/latest.txt && sync' },
  }));
  const keepsWrite = (isMirrored ? [90] : []).map((within) => ({
    within,
    text: { ko: '마지막으로 쓴 데이터가 남아 있습니다.', en: 'The latest write is still there.' },
    servedAt: { address: 'http://{{address}}/latest.txt', from: '{{client}}', shows: 'written' },
  }));
  const machines = [...(base.storage === 'iscsi' ? ['{{store}}'] : []), ...nodes];
  const trials: TrialFile[] = [
    {
      id: 'safeguards',
      title: { ko: '안전장치를 점검합니다.', en: 'The safeguards are inspected.' },
      expect: [
        {
          text: { ko: '클러스터가 쿼럼을 따릅니다.', en: 'The cluster respects quorum.' },
          holds: "!property('no-quorum-policy').matches('^[Ii]')",
        },
        { text: { ko: '모든 노드를 펜싱할 수 있습니다.', en: 'Every node can be fenced.' }, fenceable: 'all' },
      ],
    },
    ...nodes.toSorted().map((node, at) => ({
      id: `takeover-${at + 1}`,
      title: { ko: `${node} 노드만 남기고 스탠바이로 전환합니다.`, en: `Every node but ${node} goes on standby.` },
      do: [...write, standBy(node)],
      expect: [runsOn(node, 90), serves(90), ...keepsWrite],
      always: nobodyRestarts,
    })),
    {
      id: 'kill',
      title: { ko: '서버가 갑자기 종료됩니다.', en: 'The server dies.' },
      do: [{ run: { machine: HOLDER, command: base.protocol === 'http' ? 'pkill -9 httpd' : 'rpc.nfsd 0' } }],
      expect: [serves(90)],
      always: nobodyRestarts,
    },
    {
      id: 'freeze',
      title: { ko: '노드 하나가 멈춥니다.', en: 'A node hangs.' },
      // Of three nodes the home node hangs, or moving the service away would hide that the others depend on it.
      do: [{ fault: { kind: 'power', machine: base.nodes === 2 ? HOLDER : '{{a}}', action: 'freeze' } }],
      expect: [serves(150), { within: 150, text: ALL_ONLINE, holds: allOnline(site) }],
    },
    {
      id: 'split',
      title: { ko: '노드 사이의 네트워크가 끊어집니다.', en: 'The network between the nodes splits.' },
      ...(base.nodes === 2
        ? {
            expect: [
              { survives: ['split'], text: { ko: '한쪽만 서비스를 이어갑니다.', en: 'Exactly one side carries on.' } },
            ],
          }
        : {
            do: [{ fault: { kind: 'split', network: 'heartbeat', island: [HOLDER] } }],
            expect: [serves(60)],
            always: {
              text: { ko: '가상 IP는 한 노드에만 있습니다.', en: 'Only one node has the virtual IP.' },
              holds: `[${nodes.map((node) => `machines.${node}`).join(', ')}].filter(m, m.running && '{{address}}' in m.addresses.eth2).size() < 2`,
            },
          }),
    },
    ...(base.storage === 'iscsi' ? [1, 2] : []).map((path) => ({
      id: `storage-path-${path}`,
      title: { ko: `스토리지 네트워크 san${path}의 케이블이 빠집니다.`, en: `The storage network san${path} fails.` },
      do: [{ unplug: `{{store}} eth${path}` }],
      expect: nodes.toSorted().map((machine) => ({
        within: 30,
        text: { ko: `${machine} 노드가 LUN을 읽을 수 있습니다.`, en: `${machine} can read the LUN.` },
        probe: {
          machine,
          run: 'dd if=$(ls /dev/disk/by-id/dm-uuid-mpath-* | head -1) of=/dev/null count=1 iflag=direct',
        },
      })),
    })),
    {
      id: 'power-cut',
      title: { ko: '정전에서 복구된 뒤 페일오버합니다.', en: 'After a power cut, the service fails over.' },
      do: [...machines.map((reset) => ({ reset })), { wait: 180 }, ...write, standBy(nodes[1] as string)],
      expect: [
        { within: 60, text: ALL_ONLINE, holds: allOnline(site) },
        runsOn('{{b}}', 60),
        serves(60),
        ...keepsWrite,
      ],
    },
  ];
  return trials.map(({ id, title, ...rest }) => ({ id, title, weight: 1, ...rest }));
}
