/** Rules about what maintenance work and earlier failures have left behind. */

import { Role } from '../../../pacemaker/scheduler/model/role';
import { primitivesOf } from '../../../pacemaker/scheduler/model/tree';
import { banned, inMaintenance, inStandby, isInStandby, unmanaged, wrongProperty } from '../../causes/catalog';
import { setMeta } from '../commands';
import { aboutNodes, bySubject, curedBy, listed, type Rule, run } from '../rule';
import { allowedNodes, bansOn } from './allowed-nodes';
import { type Configuration, idsOf, isDisabled, originOf } from './configuration';

/** The constraints that tools make for the time being. */
export const TEMPORARY_BAN = /^(cli-ban-|cli-standby-|drbd-fence-by-handler-)/;

const NOT_RECOVERED = {
  ko: '클러스터가 리소스를 시작하거나 옮기지 않으므로 어떤 장애도 복구되지 않습니다.',
  en: 'The cluster neither starts nor moves the resources, so no failure is recovered.',
};

/** The constraints of some ids that are in effect now. Those on fence devices are judged by what they do to fencing. */
const temporary = (ids: RegExp, describe: typeof banned) => (configuration: Configuration) => {
  const active = configuration.cluster.constraints.locations.filter(
    ({ source, scores, resource }) =>
      ids.test(source) && scores.size > 0 && !primitivesOf(resource).every(({ isFenceDevice }) => isFenceDevice),
  );
  return [...Map.groupBy(active, ({ source }) => source)].flatMap(([subject, locations]) => {
    const [{ resource, scores, role }] = locations;
    const nodes = [...scores.keys()].filter((node) => ids !== TEMPORARY_BAN || bansOn(locations, node).length > 0);
    const resources = idsOf([resource, ...primitivesOf(resource)]);
    const what = role === Role.Promoted ? `${resource.baseId} (Promoted)` : resource.baseId;
    return aboutNodes(nodes, (names) => ({ subject, resources, ...describe(subject, what, names) }));
  });
};

export const LEFTOVER_RULES = {
  'maintenance-mode': {
    reason: NOT_RECOVERED,
    source: 'pacemaker-schedulerd(7), maintenance-mode',
    ...curedBy('pcs property set maintenance-mode=false'),
    check: ({ cluster }) =>
      cluster.options.maintenanceMode && {
        ko: '클러스터가 유지보수 모드입니다(maintenance-mode).',
        en: 'The cluster is in maintenance-mode.',
      },
  },
  'node-maintenance': {
    reason: NOT_RECOVERED,
    source: 'Pacemaker Explained, Cluster Nodes: Special node attributes',
    cure: run('pcs node unmaintenance'),
    check: ({ cluster }) =>
      aboutNodes(
        cluster.nodes.filter(
          ({ maintenance, kind }) => maintenance && kind !== 'guest' && !cluster.options.maintenanceMode,
        ),
        inMaintenance,
      ),
  },
  unmanaged: {
    reason: NOT_RECOVERED,
    source: 'Pacemaker Explained, Cluster Resources: Resource Meta-Attributes (is-managed, maintenance)',
    cure: {
      ko: '`pcs resource manage --monitor` 명령을 실행하거나 `maintenance` 메타 속성을 지웁니다.',
      en: 'Run `pcs resource manage --monitor`, or remove the meta attribute `maintenance`.',
    },
    check({ services }) {
      const left = services.flatMap((primitive) => {
        const by = primitive.unmanaged;
        if (by !== 'is-managed' && by !== 'maintenance') return [];
        const on = originOf(primitive, by);
        // pcs unmanages a group by marking each member.
        return { subject: on === 'rsc_defaults' ? on : primitive.top.baseId, primitive, by, on };
      });
      return bySubject(left, ({ subject, resources, by, on }) => {
        const isPlain = by === 'is-managed' && subject !== 'rsc_defaults';
        const fix = isPlain ? `pcs resource manage --monitor ${subject}` : setMeta(on, `${by}=`);
        return { ...unmanaged(listed(resources), { by, on }), fix };
      });
    },
  },
  'all-stopped': {
    reason: { ko: '어떤 리소스도 실행되지 않습니다.', en: 'No resource may run.' },
    source: 'pacemaker-schedulerd(7), stop-all-resources',
    ...curedBy('pcs property set stop-all-resources=false'),
    check: ({ cluster }) => cluster.options.stopAllResources && wrongProperty('stop-all-resources', true),
  },
  standby: {
    reason: {
      ko: 'standby 상태인 노드는 다른 노드가 모두 멈춰도 리소스를 넘겨받지 않습니다.',
      en: 'A node in standby takes over nothing, even if it is the last one.',
    },
    source: 'Pacemaker Administration, Moving Resources: Standby Mode',
    cure: run('pcs node unstandby'),
    check: ({ cluster }) => aboutNodes(cluster.nodes.filter(isInStandby), inStandby),
  },
  'node-offline': {
    reason: {
      ko: '오프라인 노드는 리소스를 넘겨받지 못하므로, 다음 장애에 대비할 여유가 줄어듭니다.',
      en: 'An offline node takes over nothing, so the cluster has less to spare for the next failure.',
    },
    source: 'votequorum(5), Description',
    cure: {
      ko: '노드가 합류하지 못하는 원인을 없애고 `pcs cluster start` 명령을 실행합니다.',
      en: 'Remove what keeps the node from joining, and run `pcs cluster start`.',
    },
    fix: ({ machines }) => `pcs cluster start ${machines.join(' ')}`,
    check: ({ members }) =>
      // A configuration without a status says nothing about who is online.
      members.some(({ online }) => online) &&
      aboutNodes(
        members.filter(({ online, pending }) => !online && !pending),
        (names) => ({ ko: `${names} 노드가 오프라인입니다.`, en: `The cluster is running without ${names}.` }),
      ),
  },
  'leftover-ban': {
    reason: {
      ko: '금지는 지울 때까지 남아, 그 노드가 마지막 노드여도 리소스를 실행하지 않습니다.',
      en: 'A ban stays until it is cleared, and holds even if that node is the last one.',
    },
    source: 'Pacemaker Administration, Moving Resources: Moving One Resource',
    cure: {
      ko: '`pcs resource clear` 또는 `pcs constraint delete` 명령으로 지웁니다.',
      en: 'Remove it with `pcs resource clear` or `pcs constraint delete`.',
    },
    check: temporary(TEMPORARY_BAN, banned),
  },
  'leftover-move': {
    reason: {
      ko: '그 노드가 돌아올 때마다 stickiness와 상관없이 리소스가 되돌아가 서비스가 한 번 더 중단됩니다.',
      en: 'Whenever that node returns, the resource moves back despite its stickiness, which is a second outage.',
    },
    source: 'Pacemaker Administration, Moving Resources: Moving One Resource',
    cure: { ko: '`pcs resource clear` 명령으로 지웁니다.', en: 'Remove it with `pcs resource clear`.' },
    check: temporary(/^cli-prefer-/, (constraint, resource, names) => ({
      ko: `제약 조건 ${constraint} 때문에 ${resource} 리소스가 ${names}에 묶여 있습니다.`,
      en: `The constraint ${constraint} ties ${resource} to ${names}.`,
      fix: `pcs constraint delete ${constraint}`,
    })),
  },
  'fail-count': {
    reason: {
      ko: '실패 기록은 저절로 없어지지 않으며, 그동안 그 노드는 리소스를 넘겨받지 못합니다.',
      en: "The failures don't expire, and until they are cleared the node can't take the resource over.",
    },
    source: 'Pacemaker Explained, Cluster Resources: Resource Meta-Attributes (migration-threshold, failure-timeout)',
    cure: {
      ko: '실패의 원인을 없앤 뒤 `pcs resource cleanup` 명령을 실행합니다.',
      en: 'Remove the cause of the failures, then run `pcs resource cleanup`.',
    },
    fix: ({ subject }) => `crm_resource --cleanup --resource ${subject}`,
    check(configuration) {
      const { cluster } = configuration;
      const barred = cluster.bans.flatMap(({ resource, node, cause }) => {
        if (cause !== 'migration-threshold' || !node || !allowedNodes(configuration, resource).includes(node))
          return [];
        return primitivesOf(resource)
          .filter((each) => each.failureTimeout === 0 && !isDisabled(each) && cluster.failCount(each, node).count > 0)
          .map((primitive) => ({ subject: primitive.baseId, primitive, machine: node }));
      });
      return bySubject(barred, ({ subject: id, machines }) => ({
        ko: `${id} 리소스의 실패 횟수가 한도에 도달해 ${listed(machines)}에서 실행될 수 없습니다.`,
        en: `The fail count of ${id} has reached its limit and bars it from ${listed(machines)}.`,
      }));
    },
  },
  'shutdown-lock': {
    reason: {
      ko: '잠긴 리소스는 종료된 노드가 돌아올 때까지 다른 노드에서 시작하지 않습니다.',
      en: 'A locked resource starts on no other node until the one that was shut down returns.',
    },
    source: 'pacemaker-schedulerd(7), shutdown-lock',
    cure: {
      ko: '유지보수가 끝나면 `shutdown-lock` 속성을 끄거나, `shutdown-lock-limit` 속성으로 기다리는 시간을 제한합니다.',
      en: 'Switch `shutdown-lock` off after maintenance, or limit the wait with `shutdown-lock-limit`.',
    },
    fix: () => 'pcs property set shutdown-lock=false',
    check({ services, cluster: { options } }) {
      const locked = services
        .map((primitive) => ({ primitive, machine: primitive.status.lock?.node }))
        .filter(({ machine }) => machine && !machine.online);
      if (locked.length === 0 && options.shutdownLock && options.shutdownLockLimit === 0)
        return {
          ko: 'shutdown-lock 속성이 시간 제한 없이 켜져 있습니다.',
          en: 'shutdown-lock is on, without a time limit.',
        };
      return bySubject(locked, ({ resources, machines }) => ({
        ko: `shutdown-lock 때문에 ${listed(resources)} 리소스가 종료된 ${listed(machines)} 노드에 묶여 있습니다.`,
        en: `shutdown-lock holds ${listed(resources)} for ${listed(machines)}, where the cluster was shut down.`,
      }));
    },
  },
} satisfies Record<string, Rule<Configuration>>;
