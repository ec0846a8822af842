import { configured, inCib, inputsKept, jobBeside, rackNamed, type SoundChange } from '../lab/puzzles/sound-changes';
import { BASES, usesPacemaker } from './bases';
import type { Drill } from './drill';
import { drawn, type Site } from './site';

/** The ticket lists them, and a goal demands them. */
export interface ApprovedChange extends Omit<SoundChange, 'command'> {
  /** Empty if the base already has it. */
  readonly script: string;
}

/** The resource that has the service's address. */
const VIRTUAL_IP = { id: '{{vip}}', resources: "resources('IPaddr2 ip={{address}}')", ko: '가상 IP', en: 'virtual IP' };
const GUEST = { id: '{{server}}', resources: "resources('VirtualDomain')", ko: '게스트', en: 'guest' };

/** No service of a drill uses them, so only a firewall that lets everything or a wide range through accepts one. */
const UNUSED_PORTS = [23, 512, 3389, 8443, 30000, 60000];
/** A preference of this much outweighs the stickiness of a whole group. */
const PINNED =
  "//rsc_location[@rsc='{{group}}' or @rsc='{{vip}}' or @rsc='{{server}}'][@score='INFINITY' or @score='+INFINITY' or @score > 200]";

const JOBS = ['schema-upgrade', 'reindex', 'year-end', 'bulk-import'];

const onFirstNode = ({ command, ...change }: SoundChange): ApprovedChange => ({ ...change, script: `a# ${command}` });

const firewallKept = (nodes: readonly string[]): ApprovedChange => ({
  text: {
    ko: '노드의 방화벽(firewalld)은 켜 두고, 필요한 포트만 엽니다.',
    en: 'The firewall (firewalld) stays on in the nodes, with only the needed ports open.',
  },
  script: '',
  holds: nodes.map((node) => `![${UNUSED_PORTS}].exists(port, allows('${node}', '{{public}}.5', port))`).join(' && '),
});

const ROUTER_KEPT: ApprovedChange = {
  text: {
    ko: '네트워크 팀이 {{a}}에 배정한 VRRP 라우터 ID(51)와 우선순위(150)는 바꾸지 않습니다.',
    en: '{{a}} keeps the VRRP router id (51) and priority (150) that the network team assigned.',
  },
  script: '',
  holds:
    "['virtual_router_id[^0-9]+51', 'priority[^0-9]+150'].all(line, files('{{a}}', '/etc/keepalived').matches(line))",
};

const MIGRATION_KEPT: ApprovedChange = {
  text: {
    ko: '점검할 때는 게스트를 재부팅하지 않고 옮깁니다(allow-migrate).',
    en: 'For maintenance, the guest moves without a reboot (allow-migrate).',
  },
  script: '',
  holds: `${GUEST.resources}.all(r, 'allow-migrate' in r.meta && same(r.meta['allow-migrate'], 'true'))`,
};

interface ApprovedChanges {
  /** They are part of the healthy cluster. */
  readonly earlier: readonly ApprovedChange[];
  /** It follows the last mistake, so no checkpoint has it and lacks the mistakes. */
  readonly later?: ApprovedChange;
}

export function allApprovedChanges(drill: Drill, site: Site): readonly ApprovedChange[] {
  const { earlier, later } = approvedChangesOf(drill, site);
  return later ? [...earlier, later] : earlier;
}

export function approvedChangesOf({ seed, base, isPlain }: Drill, site: Site): ApprovedChanges {
  if (isPlain) return { earlier: [] };

  const pick = <T>(purpose: string, list: readonly T[]) => list[drawn(seed, purpose) % list.length] as T;
  const nodes = site.nodes.toSorted();
  if (!usesPacemaker(base)) return { earlier: [firewallKept(nodes)], later: ROUTER_KEPT };
  const front = 'isGuest' in BASES[base] ? GUEST : VIRTUAL_IP;
  const job = pick('job', JOBS);
  const inputs = pick('scheduler inputs', [5000, 6000, 8000]);
  const power = pick('power timeout', [30, 35, 40]);
  const monitor = pick('monitor timeout', [40, 45, 60]);
  const account = pick('account', ['nagios', 'zabbix', 'monitor']);
  const rack = `R${10 + (drawn(seed, 'rack') % 30)}`;
  const earlier: ApprovedChange[] = [
    firewallKept(nodes),
    ...(front === GUEST ? [MIGRATION_KEPT] : []),
    {
      text: {
        ko: '페일오버한 서비스는 스스로 돌아오지 않습니다(resource-stickiness).',
        en: "After a failover the service doesn't move back by itself (resource-stickiness).",
      },
      script: '',
      holds: `${front.resources}.all(r, 'resource-stickiness' in r.meta && r.meta['resource-stickiness'].matches('^[+]?([1-9][0-9]+|INFINITY)')) && !${inCib(nodes, PINNED)}`,
    },
    onFirstNode(jobBeside(job, '{{group}}', nodes)),
    {
      text: {
        ko: `하이퍼바이저가 느릴 때가 있어 모든 펜스 장치에 power_timeout=${power} 설정을 둡니다.`,
        en: `The hypervisor can be slow, so every fence device has power_timeout=${power}.`,
      },
      script: `a# for node in {{nodes}}; do pcs stonith update fence-$node power_timeout=${power}; done`,
      holds: `resources('fence_virsh').all(r, 'power_timeout' in r.parameters && seconds(r.parameters['power_timeout']) >= ${power})`,
    },
    onFirstNode(inputsKept(inputs)),
  ];
  const later = pick<ApprovedChange>('later change', [
    {
      text: {
        ko: `백업 중의 오탐을 막기 위해 ${front.ko} 모니터의 타임아웃을 ${monitor}초로 늘렸습니다.`,
        en: `The timeout of the ${front.en}'s monitor was raised to ${monitor} s, against false alarms during backups.`,
      },
      script: `a# pcs resource update ${front.id} op monitor interval=10s timeout=${monitor}s`,
      holds: `${front.resources}.all(r, r.operations.exists(o, o.name == 'monitor' && 'timeout' in o && seconds(o.timeout) >= ${monitor}))`,
    },
    {
      text: {
        ko: `모니터링 팀의 ${account} 계정에 읽기 전용 ACL 역할을 준비했습니다.`,
        en: `A read-only ACL role is prepared for the monitoring team's account, ${account}.`,
      },
      script: `a# pcs acl role create read-only read xpath /cib; pcs acl user create ${account} read-only`,
      holds: configured(inCib(nodes, `//acl_target[@id='${account}']/role`)),
    },
    onFirstNode(rackNamed(rack, nodes, '{{nodes}}')),
  ]);
  return { earlier, later };
}
