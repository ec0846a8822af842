/** What the page and the command line both say about a search. */
import type { Catalog } from '../text/translated';
import type { Coverage } from './finding';

const en = {
  heading: 'Search',
  run: 'Search deeper',
  further: 'Search ten times as far',
  cancel: 'Cancel the search',
  explained: 'Plays a fault, and tries a second fault or a repair at each moment of the recovery.',
  progress: ({ schedules, budget, harmful }: Coverage) =>
    `${schedules} of ${budget} schedules tried, ${harmful} harmful`,
  explaining: 'Finding windows and trying cures…',
  cancelled: 'The search was cancelled.',
  total: (schedules: number, findings: number) =>
    `${schedules} schedules, ${findings === 1 ? '1 finding' : `${findings} findings`}`,
  covered: ({ pairs, withChance, merged, excused, unfinished }: Coverage) => [
    `Of ${pairs.all} pairs of a fault and a second fault or repair, ${pairs.tried} were tried, ${pairs.complete} of them at every moment.`,
    `${withChance} schedules had other fence delays, election winners and monitor phases.`,
    `${merged} reached a state like one already played, and were taken to end the same way.`,
    `${excused} had an outage that is not reported here: more was lost than the design can bear, or one fault alone causes it.`,
    ...(unfinished > 0
      ? [
          `${unfinished} exceeded their work limit or ended before the cluster had finished reacting, so their outcome is unknown.`,
        ]
      : []),
  ],
  when: 'When',
  cause: 'Cause',
  unknown: 'Unknown. None of the cures that were tried removed the harm at every moment without doing other harm.',
  untried: 'Unknown. The search was cancelled before a cure was found.',
  suspected: (text: string) =>
    `${text} This is only suspected: changing it helps at this moment, but not at every one.`,
  proof: (schedules: number) =>
    `In a copy with this cure, none of ${schedules} schedules with these faults did this harm.`,
  others: 'Also when',
  story: 'What happened',
  transcript: 'Transcript for quorate run',
};

const ko: typeof en = {
  heading: '탐색',
  run: '더 깊이 탐색',
  further: '10배 더 탐색',
  cancel: '탐색 취소',
  explained: '장애를 하나 일으킨 뒤, 복구 과정의 매 시점에 두 번째 장애를 일으키거나 첫 장애를 해제해 봅니다.',
  progress: ({ schedules, budget, harmful }) => `스케줄 ${budget}개 중 ${schedules}개 시험, 피해 발생 ${harmful}개`,
  explaining: '위험 구간을 찾고 조치를 검증하는 중…',
  cancelled: '탐색을 취소했습니다.',
  total: (schedules, findings) => `스케줄 ${schedules}개, 발견된 문제 ${findings}개`,
  covered: ({ pairs, withChance, merged, excused, unfinished }) => [
    `첫 장애와 두 번째 장애(또는 해제)의 조합 ${pairs.all}개 중 ${pairs.tried}개를 시험했고, 그중 ${pairs.complete}개는 모든 시점에서 시험했습니다.`,
    `스케줄 ${withChance}개에서는 펜싱 지연, 선출 결과, 모니터 시점을 바꾸었습니다.`,
    `${merged}개는 이미 시험한 것과 비슷한 상태에 이르러 결과도 같다고 보았습니다.`,
    `${excused}개에서 생긴 중단은 설계가 견딜 수 있는 범위를 넘었거나 장애 하나만으로도 생기므로 여기에 보고하지 않습니다.`,
    ...(unfinished > 0
      ? [`${unfinished}개는 작업량 한도를 넘었거나 클러스터가 대응을 마치기 전에 끝나 결과를 알 수 없습니다.`]
      : []),
  ],
  when: '상황',
  cause: '원인',
  unknown: '찾지 못했습니다. 시험한 조치 가운데 부작용 없이 모든 시점에서 피해를 막은 것이 없습니다.',
  untried: '알 수 없습니다. 조치를 찾기 전에 탐색을 취소했습니다.',
  suspected: (text) => `${text} 추정일 뿐입니다. 이를 바꾸면 이 시점의 피해는 사라지지만 다른 시점의 피해는 남습니다.`,
  proof: (schedules) => `복사본에 이 조치를 적용하자 같은 장애의 스케줄 ${schedules}개 모두에서 이 피해가 없었습니다.`,
  others: '같은 피해가 생기는 상황',
  story: '경과',
  transcript: 'quorate run으로 재현할 트랜스크립트',
};

export const searchMessages: Catalog<typeof en> = { en, ko };
