/** Rules about settings that switch off or bypass fencing and quorum. */

import type { Primitive } from '../../../pacemaker/scheduler/model/resource';
import { cloneOf } from '../../../pacemaker/scheduler/model/tree';
import { fencingDisabled, wrongProperty } from '../../causes/catalog';
import { setMeta } from '../commands';
import { about, bySubject, curedBy, listed, type Rule } from '../rule';
import { type Configuration, idsOf, isObserver, ofType, originOf, parameterOf } from './configuration';
import { disabledSafeguards, dlmArguments } from './dlm-options';

const SHARED_STORAGE = ['controld', 'lvmlockd', 'LVM-activate', 'Filesystem'];

/** Whether a second copy does harm. The instances of a plain clone run side by side anyway. */
function needsFencing(primitive: Primitive): boolean {
  if (primitive.remoteNode || isObserver(primitive)) return false;
  const clone = cloneOf(primitive);
  return !clone || clone.promotable || clone.unique || SHARED_STORAGE.includes(primitive.agent.type);
}

export const SAFEGUARD_RULES = {
  'fencing-disabled': {
    reason: {
      ko: '응답 없는 노드가 멈췄다고 가정하므로, 리소스가 두 곳에서 실행되어 데이터가 손상될 수 있습니다.',
      en: 'A silent node is assumed to have stopped, so its resources can run twice and corrupt their data.',
    },
    source: 'Pacemaker Explained, Fencing: Why Is Fencing Necessary?',
    cure: {
      ko: '펜스 장치를 구성한 뒤 `pcs property set stonith-enabled=true` 명령을 실행합니다.',
      en: 'Configure fence devices, then run `pcs property set stonith-enabled=true`.',
    },
    check: ({ cluster }) => !cluster.options.stonithEnabled && fencingDisabled(cluster.hasFenceDevice),
  },
  'startup-fencing-off': {
    reason: {
      ko: '클러스터가 시작할 때 보이지 않는 노드가 리소스를 실행하고 있을 수 있습니다.',
      en: 'A node that is unseen when the cluster starts may be running resources.',
    },
    source: 'pacemaker-schedulerd(7), startup-fencing',
    ...curedBy('pcs property set startup-fencing=true'),
    check: ({ cluster: { options } }) =>
      options.stonithEnabled && !options.startupFencing && wrongProperty('startup-fencing', false),
  },
  'fencing-not-required': {
    reason: {
      ko: '이전 노드가 펜싱되기 전에 리소스가 시작되어 두 곳에서 실행됩니다.',
      en: 'The resource starts before its old node is fenced, and so runs twice.',
    },
    source: 'Pacemaker Explained, Cluster Resources: Resource Meta-Attributes (requires)',
    cure: { ko: '`requires` 메타 속성을 지웁니다.', en: 'Remove the meta attribute `requires`.' },
    fix: ({ subject }) => setMeta(subject, 'requires='),
    check({ cluster, services }) {
      const hasty = services.filter((each) => needsFencing(each) && ['nothing', 'quorum'].includes(each.requires));
      if (!cluster.options.stonithEnabled) return [];
      const origins = hasty.map((primitive) => ({ subject: originOf(primitive, 'requires'), primitive }));
      return bySubject(origins, ({ subject, primitive, resources }) => ({
        ko: `${subject}의 requires=${primitive.requires} 설정 때문에 ${listed(resources)} 리소스가 펜싱을 기다리지 않습니다.`,
        en: `requires=${primitive.requires} in ${subject} lets ${listed(resources)} start without waiting for fencing.`,
      }));
    },
  },
  'dlm-fencing-off': {
    reason: {
      ko: '아직 디스크에 쓰고 있을 수 있는 노드의 잠금을 DLM이 다른 노드에 넘깁니다.',
      en: 'The DLM hands out the locks of a node that may still be writing to the disk.',
    },
    source: 'dlm.conf(5), Command line equivalents',
    cure: {
      ko: '`/etc/dlm/dlm.conf`와 controld 리소스의 `args`에서 그 옵션을 지우고 DLM을 다시 시작합니다.',
      en: "Remove the option from `/etc/dlm/dlm.conf` and from controld's `args`, and restart the DLM.",
    },
    check: (configuration) =>
      ofType(configuration, 'controld').flatMap((controld) => {
        const given = dlmArguments(parameterOf(configuration, controld, 'args') ?? '');
        const off = listed(disabledSafeguards(given, configuration.members.length));
        if (off === '') return [];
        return {
          ...about(controld),
          ko: `${controld.baseId} 리소스의 args가 DLM을 ${off} 설정으로 시작합니다.`,
          en: `The args of ${controld.baseId} start the DLM with ${off}.`,
        };
      }),
  },
  'quorum-ignored': {
    reason: {
      ko: '쿼럼이 없는 파티션도 리소스를 실행하고 다른 노드를 펜싱합니다.',
      en: 'A partition without quorum still runs resources and fences the others.',
    },
    source: 'pacemaker-schedulerd(7), no-quorum-policy',
    cure: {
      ko: '`no-quorum-policy` 속성을 지웁니다. 노드가 두 대이면 `two_node`나 쿼럼 장치를 사용합니다.',
      en: 'Unset `no-quorum-policy`. With two nodes, use `two_node` or a quorum device.',
    },
    fix: () => 'pcs property set no-quorum-policy=stop',
    check: ({ cluster, members }) =>
      cluster.options.noQuorumPolicy === 'ignore' &&
      members.length > 1 && {
        ko: 'no-quorum-policy=ignore 설정이 있습니다.',
        en: 'The cluster has no-quorum-policy=ignore.',
      },
  },
  'gfs2-not-frozen': {
    reason: {
      ko: '쿼럼이 없으면 GFS2를 마운트 해제할 수 없으므로, 중지가 실패하고 노드가 펜싱됩니다.',
      en: "GFS2 can't be unmounted without quorum, so the stop fails and the nodes are fenced.",
    },
    source: 'Clusters from Scratch, Convert Storage to Active/Active: Reconfigure the Cluster for GFS2',
    ...curedBy('pcs property set no-quorum-policy=freeze'),
    check(configuration) {
      const { options } = configuration.cluster;
      const policy = options.configured.get('no-quorum-policy') ?? 'stop';
      const resources = idsOf(
        ofType(configuration, 'Filesystem').filter(
          (each) => cloneOf(each) && parameterOf(configuration, each, 'fstype') === 'gfs2',
        ),
      );
      // Each of two nodes keeps quorum alone.
      if (resources.length === 0 || configuration.members.length < 3 || !/^(stop|demote)$/i.test(policy)) return [];
      return {
        resources,
        ko: `${listed(resources)} 리소스가 GFS2를 마운트하는데 no-quorum-policy 값이 ${policy}입니다.`,
        en: `GFS2 is mounted by ${listed(resources)}, but no-quorum-policy is ${policy}.`,
      };
    },
  },
  'probes-off': {
    reason: {
      ko: '이미 실행 중인 리소스를 클러스터가 찾지 못해 한 번 더 시작합니다.',
      en: "The cluster doesn't find a resource that already runs, and starts it a second time.",
    },
    source: 'pacemaker-schedulerd(7), enable-startup-probes',
    ...curedBy('pcs property set enable-startup-probes=true'),
    check: ({ cluster }) => !cluster.options.enableStartupProbes && wrongProperty('enable-startup-probes', false),
  },
} satisfies Record<string, Rule<Configuration>>;
