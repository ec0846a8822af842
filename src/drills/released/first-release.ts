import type { ActionFile, LabFile, TrialFile } from '../../lab/format/schema';
import { BASES, type Base } from '../bases';
import { type Drill, incidentOf } from '../drill';
import { type BaseScripts, baseScriptOf } from '../history';
import { ADDRESS, allOnline, forAll, served } from '../requirements';
import type { Site } from '../site';
import { actionsOf, stepsOf } from '../steps';

const HOLDER = `runs(${ADDRESS})`;

/** Release 0.4.0 had no approved changes. Its timeline depends on the site, so it can't be listed as changes. */
export function onFirstStart(lab: LabFile, drill: Drill, site: Site, scripts: BaseScripts) {
  return { lab: { ...lab, faults: historyOf(drill, site) }, setup: stepsOf(baseScriptOf(drill, scripts), site) };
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

/** These trials are never run. A result of 0.4.0 names its drill only by a hash, which includes them without their texts. */
export function firstExamOf(drill: Drill, site: Site): TrialFile[] {
  const base: Base = BASES[drill.base];
  const { nodes } = site;
  const serves = (within: number) => ({ within, ...served(base) });
  const nobodyRestarts = { holds: forAll(site, (node) => `machines.${node}.running`) };
  const runsOn = (node: string, within: number) => ({
    within,
    running: { resource: ADDRESS, on: node },
  });
  const standBy = (node: string) => ({
    run: {
      machine: node,
      command: nodes.flatMap((other) => (other === node ? [] : `crm_standby -N ${other} -v on`)).join('; '),
    },
  });
  const isMirrored = base.storage === 'mirrored';
  const write = (isMirrored ? nodes : []).map((machine) => ({
    run: { machine, command: 'mountpoint -q {{directory}} && echo written > {{directory}}/latest.txt && sync' },
  }));
  const keepsWrite = (isMirrored ? [90] : []).map((within) => ({
    within,
    servedAt: { address: 'http://{{address}}/latest.txt', from: '{{client}}', shows: 'written' },
  }));
  const machines = [...(base.storage === 'iscsi' ? ['{{store}}'] : []), ...nodes];
  const trials = [
    {
      id: 'safeguards',
      expect: [{ holds: "!property('no-quorum-policy').matches('^[Ii]')" }, { fenceable: 'all' }],
    },
    ...nodes.toSorted().map((node, at) => ({
      id: `takeover-${at + 1}`,
      do: [...write, standBy(node)],
      expect: [runsOn(node, 90), serves(90), ...keepsWrite],
      always: nobodyRestarts,
    })),
    {
      id: 'kill',
      do: [{ run: { machine: HOLDER, command: base.protocol === 'http' ? 'pkill -9 httpd' : 'rpc.nfsd 0' } }],
      expect: [serves(90)],
      always: nobodyRestarts,
    },
    {
      id: 'freeze',
      do: [{ fault: { kind: 'power', machine: base.nodes === 2 ? HOLDER : '{{a}}', action: 'freeze' } }],
      expect: [serves(150), { within: 150, holds: allOnline(site) }],
    },
    {
      id: 'split',
      ...(base.nodes === 2
        ? {
            expect: [{ survives: ['split'] }],
          }
        : {
            do: [{ fault: { kind: 'split', network: 'heartbeat', island: [HOLDER] } }],
            expect: [serves(60)],
            always: {
              holds: `[${nodes.map((node) => `machines.${node}`).join(', ')}].filter(m, m.running && '{{address}}' in m.addresses.eth2).size() < 2`,
            },
          }),
    },
    ...(base.storage === 'iscsi' ? [1, 2] : []).map((path) => ({
      id: `storage-path-${path}`,
      do: [{ unplug: `{{store}} eth${path}` }],
      expect: nodes.toSorted().map((machine) => ({
        within: 30,
        probe: {
          machine,
          run: 'dd if=$(ls /dev/disk/by-id/dm-uuid-mpath-* | head -1) of=/dev/null count=1 iflag=direct',
        },
      })),
    })),
    {
      id: 'power-cut',
      do: [...machines.map((reset) => ({ reset })), { wait: 180 }, ...write, standBy(nodes[1] as string)],
      expect: [{ within: 60, holds: allOnline(site) }, runsOn('{{b}}', 60), serves(60), ...keepsWrite],
    },
  ];
  return trials.map((trial) => ({ ...trial, weight: 1 }) as TrialFile);
}
