import type { Catalog } from '../text/translated';

const en = {
  outage: (service: string, seconds: string) => `${service} out for ${seconds} s`,
  down: (service: string) => `${service} stays down`,
  fenced: 'fenced',
  unjudged: 'down before, not judged',
  findings: 'Findings',
  scenarios: 'Scenarios',
  some: (shown: number, all: number) => `${shown} of ${all}; --full shows all`,
  more: (count: number) => `(and ${count} more)`,
  dependsOn: 'Depends on',
  effect: 'Effect',
  reason: 'Why it matters',
  cure: 'Cure',
  advice: 'Advice (not proved)',
  check: 'Proof',
  source: 'Source',
  when: 'When',
  story: (title: string) => `What happened (${title})`,
  status: (machine: string) => `pcs status on ${machine} at the end`,
  noStatus: 'No node ran Pacemaker at the end.',
  singlePoints: 'Single points of failure',
  limits: 'Limits of this test',
  total: (scenarios: number, findings: number) =>
    `${scenarios} scenarios, ${findings === 1 ? '1 finding' : `${findings} findings`}`,
};

const ko: typeof en = {
  outage: (service, seconds) => `${service} ${seconds}초 중단`,
  down: (service) => `${service} 복구 안 됨`,
  fenced: '펜싱',
  unjudged: '이미 중단되어 판정 제외',
  findings: '발견된 문제',
  scenarios: '시나리오',
  some: (shown, all) => `${all}줄 중 ${shown}줄, 전체는 --full`,
  more: (count) => `(외 ${count}개)`,
  dependsOn: '전제',
  effect: '영향',
  reason: '문제가 되는 이유',
  cure: '조치',
  advice: '권고 (검증하지 못함)',
  check: '검증',
  source: '근거',
  when: '상황',
  story: (title) => `경과 (${title})`,
  status: (machine) => `끝난 시점에 ${machine}에서 실행한 pcs status`,
  noStatus: '끝난 시점에 Pacemaker를 실행하는 노드가 없었습니다.',
  singlePoints: '단일 장애점',
  limits: '이 테스트의 한계',
  total: (scenarios, findings) => `시나리오 ${scenarios}개, 발견된 문제 ${findings}개`,
};

export const stressMessages: Catalog<typeof en> = { en, ko };
