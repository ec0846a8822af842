/** Failed starts and probes whose result nearly always has the same cause. A cleanup alone would only repeat them. */

import type { CauseKind } from '../../analysis/diagnosis/cause';
import type { Translated } from '../../text/translated';
import type { FailureEvent } from '../story/events';
import { causedBy } from './causes';
import { type Statement, statement } from './statement';

interface UsualCause {
  readonly cause?: CauseKind;
  /** `agent` is undefined where the files don't name it, as a status doesn't for a clone. */
  fits(failure: FailureEvent, agent: string | undefined): boolean;
  text(resource: string, nodes: string): Translated;
}

const USUAL_CAUSES: readonly UsualCause[] = [
  {
    cause: 'bad-parameter',
    fits: ({ reason }) => reason.includes('[findif] failed'),
    text: (resource) => ({
      en: `The agent of ${resource} found no interface for its address. Usually no route covers the address with its whole prefix. Compare ip, cidr_netmask and nic with "ip route" before a cleanup.`,
      ko: `${resource} 리소스의 에이전트가 주소에 쓸 인터페이스를 찾지 못했습니다. 대개 그 주소와 프리픽스 전체를 포함하는 경로가 없기 때문입니다. cleanup 전에 ip, cidr_netmask, nic 값을 "ip route"와 비교하십시오.`,
    }),
  },
  {
    cause: 'fencing-disabled',
    fits: ({ resource, operation, result }, agent) =>
      operation === 'start' &&
      result === 'not configured' &&
      (agent ? agent === 'controld' : /dlm|controld/i.test(resource)),
    text: (resource) => ({
      en: `The DLM's agent, controld, refuses to start while stonith-enabled is false. That is the usual cause of "not configured" for ${resource}. Configure and enable fencing before a cleanup.`,
      ko: `DLM의 에이전트인 controld는 stonith-enabled가 false이면 시작하지 않습니다. ${resource} 리소스의 "not configured"는 대개 이 때문입니다. cleanup 전에 펜싱을 구성하고 활성화하십시오.`,
    }),
  },
  {
    fits: ({ result }) => /^not installed$/i.test(result),
    text: (resource, nodes) => ({
      en: `The agent of ${resource}, or a program or file that it needs, was missing on ${nodes}. While that failure is recorded, ${resource} can’t run there, so it can’t fail over there either. Install what is missing before a cleanup.`,
      ko: `${nodes}에 ${resource} 리소스의 에이전트나 에이전트에 필요한 프로그램 또는 파일이 없었습니다. 이 실패 기록이 있는 동안에는 그 노드에서 실행될 수 없어 페일오버도 되지 않습니다. cleanup 전에 빠진 것을 설치하십시오.`,
    }),
  },
  {
    fits: ({ result }) => /^(?:invalid parameter|insufficient privileges)$/i.test(result),
    text: (resource, nodes) => ({
      en: `The agent of ${resource} refused a parameter or lacked a permission on ${nodes}. While that failure is recorded, ${resource} can’t run there. Correct that before a cleanup.`,
      ko: `${nodes}에서 ${resource} 리소스의 에이전트가 파라미터를 거부했거나 권한이 부족했습니다. 이 실패 기록이 있는 동안에는 그 노드에서 실행될 수 없습니다. cleanup 전에 이를 바로잡으십시오.`,
    }),
  },
];

/** One statement for each resource. */
export function usualCauses(
  failures: readonly FailureEvent[],
  agentOf: (resource: string) => string | undefined,
): Statement[] {
  return USUAL_CAUSES.flatMap(({ cause, fits, text }) => {
    const fitting = failures.filter((failure) => fits(failure, agentOf(failure.resource)));
    return [...Map.groupBy(fitting, ({ resource }) => resource)].map(([resource, own]) => {
      const where = [...new Set(own.map(({ node }) => node))];
      const told = statement(({ language, nodes }) => text(resource, nodes(where))[language], own.at(-1)?.sources);
      return cause ? causedBy(cause, told) : told;
    });
  });
}
