import type { Translated } from '../text/translated';
import { AREAS } from './areas';
import type { Cause, TicketSymptom } from './cause';
import { type Drill, incidentOf } from './drill';
import { TOPICS } from './topics';

/** The first two steps towards a cause. The third is a command, its clue. */
export interface Reasoning {
  readonly symptom: Translated;
  readonly area: Translated;
}

const SYMPTOMS: Record<TicketSymptom, Translated> = {
  down: {
    ko: '클라이언트가 서비스를 이용하지 못합니다. 먼저 클러스터가 이를 알고 있는지, 노드와 리소스 가운데 무엇을 문제로 보는지 확인합니다.',
    en: "Clients can't use the service. First find out whether the cluster knows, and whether it blames a node or a resource.",
  },
  degraded: {
    ko: '서비스는 응답하지만 클러스터의 일부가 정상이 아닙니다. 먼저 어느 노드나 리소스인지 확인합니다.',
    en: "The service answers, but a part of the cluster isn't working. First find out which node or resource it is.",
  },
  restart: {
    ko: '노드가 요청 없이 재시작되었습니다. 먼저 클러스터가 펜싱한 것인지, 그 직전에 무엇이 실패했는지 확인합니다.',
    en: 'A node restarted unasked. First find out whether the cluster fenced it, and what failed just before.',
  },
  duplicate: {
    ko: '가상 IP가 두 노드에 동시에 있었습니다. 먼저 그 시각에 노드들이 서로를 볼 수 있었는지 로그에서 확인합니다.',
    en: 'Two nodes had the virtual IP at once. First find out from the logs whether they could see each other at that time.',
  },
};

const LATENT = {
  ko: '서비스를 중단시키지 않은 채 숨어 있는 원인이 있습니다.',
  en: "There is a cause that hasn't interrupted the service yet.",
};

/** An instructor's cause may name no area, and then its topic stands in. */
export function reasoningOf(drill: Drill, cause: Cause): Reasoning {
  const incident = cause === drill.causes[0] ? incidentOf(drill) : undefined;
  const area = cause.area && AREAS[cause.area];
  const topic = TOPICS[cause.topic];
  const latent = area ? { ko: `${LATENT.ko} ${area.risk.ko}`, en: `${LATENT.en} ${area.risk.en}` } : LATENT;
  return {
    symptom: incident ? SYMPTOMS[incident.symptom] : latent,
    area: area?.reasoning ?? { ko: `살펴볼 영역: ${topic.ko}.`, en: `The area to check: ${topic.en}.` },
  };
}
