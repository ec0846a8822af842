/** Rules about the software of resources, and about what starts at boot. */

import { serverOf } from '../../../agents/facts/servers';
import { agentName } from '../../../pacemaker/display/agent-name';
import type { Primitive } from '../../../pacemaker/scheduler/model/resource';
import { cloneOf } from '../../../pacemaker/scheduler/model/tree';
import type { Machine } from '../../../world/machine';
import { onEach } from '../../diagnosis/cause';
import { lacksAgent, missingProgram } from '../../diagnosis/programs';
import { unitFacts } from '../../facts/units';
import { isDisabled, namesOf, parameterOf } from '../cib/configuration';
import { aboutNodes, bySubject, listed, type Rule } from '../rule';
import { joinsAtBoot, type Site } from './site';

const SOURCE = 'Pacemaker Explained, Cluster Resources: Resource Classes';

const USUAL_CONFIG = /^\/etc\/(httpd\/conf\/httpd|apache2\/apache2|nginx\/nginx)\.conf$/;

const isUnit = ({ agent }: Primitive) => agent.class === 'systemd' || agent.class === 'service';

/** The units that would compete with a resource. A plain clone of a unit runs on every node anyway. */
function rivalsOf({ configuration }: Site, primitive: Primitive): string[] {
  if (isUnit(primitive)) return cloneOf(primitive) ? [] : [primitive.agent.type];
  // With a configuration of its own, the resource is a second instance beside the unit's.
  const config = parameterOf(configuration, primitive, 'configfile');
  if (config !== undefined && !USUAL_CONFIG.test(config)) return [];

  const server = serverOf(primitive.agent.type);
  return server?.agent === primitive.agent.type ? [...server.units] : [];
}

/** What a machine lacks to run a resource. */
function missingOn(machine: Machine, { agent }: Primitive): string | undefined {
  if (lacksAgent(machine, agent)) return agent.class === 'stonith' ? agent.type : agentName(agent);
  return agent.class === 'ocf' ? missingProgram(machine, agent.type)?.path : undefined;
}

const isMasked = (machine: Machine, primitive: Primitive) =>
  isUnit(primitive) && unitFacts(machine, primitive.agent.type).masked;

/** Each enabled primitive on each machine that may have to run it. */
const placements = (site: Site) =>
  site.configuration.primitives
    .filter((primitive) => !isDisabled(primitive) && primitive.top.kind !== 'bundle')
    .flatMap((primitive) =>
      site.hostsOf(primitive).map((machine) => ({ subject: primitive.baseId, primitive, machine })),
    );

/** The daemons outside Pacemaker's control that the cluster relies on now, and would miss after a boot. */
function helpersOf({ world, members }: Site): { machine: Machine; subject: string }[] {
  const names = members.map(({ name }) => name);
  const isServing = ({ qnetd }: Machine) => members.some(({ qdevice }) => qdevice) && !!qnetd?.clients.length;
  const has = (machine: Machine, type: string) =>
    Object.values(machine.devices ?? {}).some((each) => each.type === type);
  return Object.values(world.machines).flatMap((machine) => {
    const isMember = names.includes(machine.name);
    return [
      ...(isMember && machine.corosync?.settings.quorum.device && joinsAtBoot(machine) ? ['corosync-qdevice'] : []),
      ...(isMember && machine.sbd ? ['sbd'] : []),
      ...(isMember && has(machine, 'mpath') ? ['multipathd'] : []),
      ...(isServing(machine) ? ['corosync-qnetd'] : []),
    ].map((unit) => ({ machine, subject: unit }));
  });
}

export const UNIT_RULES = {
  'unit-enabled': {
    reason: {
      ko: '노드가 부팅하면 systemd가 클러스터 밖에서 서비스를 하나 더 시작하고, 클러스터는 양쪽을 모두 중지해 복구합니다.',
      en: 'At boot, systemd starts a second copy outside the cluster, which recovers by stopping both.',
    },
    source: `${SOURCE} (Systemd)`,
    cure: {
      ko: '모든 노드에서 `systemctl disable` 명령으로 유닛을 끕니다.',
      en: 'Run `systemctl disable` for the unit on every node.',
    },
    fix: ({ subject, machines }) => onEach(machines, `systemctl disable ${subject}`),
    check(site) {
      const enabled = site.configuration.services.flatMap((primitive) =>
        rivalsOf(site, primitive).flatMap((unit) =>
          site.members
            .filter((machine) => unitFacts(machine, unit).enabled)
            .map((machine) => ({ subject: unit, primitive, machine })),
        ),
      );
      return bySubject(enabled, ({ subject: unit, resources, machines }) => ({
        ko: `클러스터가 ${listed(resources)} 리소스로 관리하는 ${unit} 유닛이 ${listed(machines)}에서 부팅할 때 시작하도록 설정되어 있습니다.`,
        en: `The unit ${unit} is enabled at boot on ${listed(machines)}, although the cluster manages it as ${listed(resources)}.`,
      }));
    },
  },
  'unit-masked': {
    reason: {
      ko: '마스크된 유닛은 클러스터도 시작할 수 없습니다.',
      en: "The cluster can't start a masked unit either.",
    },
    source: `${SOURCE} (Systemd)`,
    cure: {
      ko: '`systemctl unmask` 명령을 실행하고 유닛은 disabled 상태로 둡니다.',
      en: 'Run `systemctl unmask`, and leave the unit disabled.',
    },
    check: (site) =>
      bySubject(
        placements(site).filter(({ machine, primitive }) => isMasked(machine, primitive)),
        ({ subject: id, primitive: { agent }, machines }) => ({
          fix: onEach(machines, `systemctl unmask ${agent.type}`),
          ko: `${id} 리소스의 ${agent.type} 유닛이 ${listed(machines)}에서 마스크되어 있습니다.`,
          en: `The unit ${agent.type} of ${id} is masked on ${listed(machines)}.`,
        }),
      ),
  },
  'software-missing': {
    reason: {
      ko: '그 노드는 리소스를 넘겨받거나 그 장치로 펜싱할 수 없습니다.',
      en: "That node can't take the resource over, or fence with the device.",
    },
    source: SOURCE,
    cure: {
      ko: '모든 노드에 패키지를 설치하거나, 그 노드에서 리소스를 금지합니다.',
      en: 'Install the package on every node, or ban the resource from that node.',
    },
    check(site) {
      const gaps = placements(site).flatMap((each) => {
        const missing = each.primitive.remoteNode ? undefined : missingOn(each.machine, each.primitive);
        return missing === undefined ? [] : { ...each, subject: missing };
      });
      return bySubject(gaps, ({ subject: missing, resources, machines }) => {
        const file = missing
          .replace(/^systemd:(.*)/, '/usr/lib/systemd/system/$1.service')
          .replace(/^fence_/, '/usr/sbin/$&');
        const install = `dnf -y --enablerepo=highavailability install ${file}`;
        return {
          fix: [...onEach(machines, install), 'pcs resource refresh'],
          ko: `${listed(resources)} 리소스에 필요한 소프트웨어(${missing})가 ${listed(machines)}에 설치되어 있지 않습니다.`,
          en: `${missing} is not installed on ${listed(machines)}, but is needed for ${listed(resources)}.`,
        };
      });
    },
  },
  'cluster-partly-enabled': {
    reason: {
      ko: '정전 뒤에 일부 노드만 합류하므로, 쿼럼을 얻지 못하거나 나머지 노드를 펜싱할 수 있습니다.',
      en: 'After a power cut only some nodes join. They may lack quorum, or fence the others.',
    },
    source: 'pcs(8), cluster enable',
    cure: {
      ko: '`pcs cluster enable --all` 또는 `pcs cluster disable --all` 명령을 실행합니다.',
      en: 'Run `pcs cluster enable --all`, or `pcs cluster disable --all`.',
    },
    fix: ({ machines }) => onEach(machines, 'pcs cluster enable'),
    check({ members }) {
      const others = listed(namesOf(members.filter(joinsAtBoot)));
      return aboutNodes(others === '' ? [] : members.filter((machine) => !joinsAtBoot(machine)), (names) => ({
        ko: `부팅할 때 클러스터가 ${others}에서는 시작되지만 ${names}에서는 시작되지 않습니다.`,
        en: `The cluster starts at boot on ${others}, but not on ${names}.`,
      }));
    },
  },
  'daemon-not-enabled': {
    reason: {
      ko: '클러스터가 의존하는 데몬(sbd, 쿼럼 장치, multipathd)이 다음 부팅 뒤에는 실행되지 않습니다.',
      en: 'A daemon that the cluster relies on (sbd, the quorum device, multipathd) is missing after the next boot.',
    },
    source: 'sbd(8), Configure SBD to start on boot',
    cure: { ko: '`systemctl enable` 명령으로 유닛을 켭니다.', en: 'Run `systemctl enable` for the unit.' },
    fix: ({ subject, machines }) => onEach(machines, `systemctl enable ${subject}`),
    check: (site) =>
      bySubject(
        helpersOf(site).filter(({ machine, subject }) => !unitFacts(machine, subject).enabled),
        ({ subject: unit, machines }) => ({
          ko: `${listed(machines)}에서 ${unit} 서비스가 필요하지만 부팅할 때 시작되지 않습니다.`,
          en: `${unit} is needed on ${listed(machines)}, but isn't enabled at boot.`,
        }),
      ),
  },
} satisfies Record<string, Rule<Site>>;
