import type { Cluster } from '../../../pacemaker/scheduler/model/cluster';
import { readStatus } from '../../../pacemaker/scheduler/state';
import type { Element } from '../../../world/xml';
import { applyRules, type Review, type Rule } from '../rule';
import type { CibRuleId } from '../rule-ids';

const CIB_RULES: Record<CibRuleId, Rule<Cluster>> = {
  'fencing-disabled': {
    reason: {
      ko: '응답 없는 노드가 멈췄다고 가정하므로 리소스가 두 곳에서 실행될 수 있습니다.',
      en: 'A silent node is assumed to have stopped, so its resources can run twice.',
    },
    source: 'pacemaker-schedulerd(7), stonith-enabled',
    cure: {
      ko: 'pcs property set stonith-enabled=true 명령을 실행합니다.',
      en: 'Run pcs property set stonith-enabled=true.',
    },
    check: ({ options }) =>
      options.stonithEnabled ? [] : [{ ko: 'stonith-enabled 속성이 꺼져 있습니다.', en: 'stonith-enabled is off.' }],
  },
  'quorum-ignored': {
    reason: {
      ko: '쿼럼이 없는 파티션도 리소스를 실행하고 펜싱합니다.',
      en: 'A partition without quorum still runs resources and fences.',
    },
    source: 'pacemaker-schedulerd(7), no-quorum-policy',
    cure: { ko: 'no-quorum-policy 속성을 지웁니다.', en: 'Unset no-quorum-policy.' },
    check: ({ options }) =>
      options.noQuorumPolicy === 'ignore'
        ? [{ ko: 'no-quorum-policy=ignore 설정이 있습니다.', en: 'no-quorum-policy is ignore.' }]
        : [],
  },
  'no-monitor': {
    reason: {
      ko: '클러스터가 리소스의 장애를 알아채지 못합니다.',
      en: 'The cluster never notices that the resource has failed.',
    },
    source: 'pcs(8), resource op add',
    cure: {
      ko: 'pcs resource op add 명령으로 monitor 작업을 추가합니다.',
      en: 'Add a monitor with pcs resource op add.',
    },
    check: ({ all }) =>
      all.flatMap((each) =>
        each.kind === 'primitive' &&
        !each.orphan &&
        !each.instance &&
        !each.operations.some(({ task, intervalMs, enabled }) => task === 'monitor' && intervalMs > 0 && enabled)
          ? {
              subject: each.baseId,
              resources: [each.baseId],
              ko: `${each.baseId} 리소스에 반복 monitor 작업이 없습니다.`,
              en: `${each.baseId} has no recurring monitor.`,
            }
          : [],
      ),
  },
};

/** Applies the rules that need only a CIB. `now` is in Unix milliseconds. */
export const reviewCib = (cib: Element, now = 0): Review => applyRules(CIB_RULES, readStatus(cib, now));
