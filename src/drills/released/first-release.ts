import type { ActionFile, LabFile, TrialFile } from '../../lab/format/schema';
import { BASES, type Base } from '../bases';
import { type Drill, incidentOf } from '../drill';
import { type BaseScripts, baseScriptOf } from '../history';
import { ADDRESS, allOnline, forAll, served } from '../requirements';
import type { Site } from '../site';
import { actionsOf, stepsOf } from '../steps';

const HOLDER = `runs(${ADDRESS})`;
const SERVED = { ko: '클라이언트가 서비스를 이용할 수 있습니다.', en: 'Clients can use the service.' };
const ALL_ONLINE = { ko: '모든 노드가 온라인입니다.', en: 'Every node is online.' };

/** Release 0.4.0 had no approved changes, and an exam of fixed trials. These depend on the site, so they can't be listed as changes. */
export function asInFirstRelease(lab: LabFile, drill: Drill, site: Site, scripts: BaseScripts) {
  return {
    lab: { ...lab, faults: historyOf(drill, site), exam: examOf(BASES[drill.base], site) },
    setup: stepsOf(baseScriptOf(drill, scripts), site),
  };
}

function historyOf(drill: Drill, site: Site): ActionFile[] {
  const until = (time: number) => actionsOf(`host# sleep $((${time} - $(date +%s)))`, site);
  const incident = incidentOf(drill);
  const [lead, ...companions] = drill.causes;
  return [
    ...until(site.changedAt),
    ...companions.toReversed().flatMap(({ change = '' }) => [...actionsOf(change, site), { wait: 45 }]),
    ...actionsOf(lead.change ?? '', site),
    ...until(site.incidentAt + 2),
    ...(incident ? [...actionsOf(incident.do, site), { wait: 240 }] : []),
  ];
}

function examOf(base: Base, site: Site): TrialFile[] {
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
