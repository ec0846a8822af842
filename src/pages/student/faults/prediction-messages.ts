import type { Catalog } from '../../messages/catalog';

const en = {
  title: 'What will happen?',
  question: {
    quorate: () => 'Who keeps quorum?',
    fenced: () => 'Who is fenced?',
    place: (service: string) => `Where does ${service} run a minute later?`,
  },
  topic: { quorate: 'quorum', fenced: 'fencing', place: 'the service' },
  hint: 'Tick none where the answer is nobody.',
  go: 'Break it and see',
  skip: 'Break it without answering',
  watching: 'Watching for a simulated minute',
  faster: 'Faster',
  right: 'Right',
  wrong: 'Not so',
  nobody: 'no node',
  was: (names: string) => `It was: ${names}`,
  record: (count: number) => (count === 1 ? 'Your first prediction:' : `Your last ${count} predictions:`),
  why: 'Why this quorum?',
};

export type PredictionMessages = typeof en;

const ko: PredictionMessages = {
  title: '어떻게 되겠습니까?',
  question: {
    quorate: () => '어느 노드가 정족수를 유지합니까?',
    fenced: () => '어느 노드가 펜싱됩니까?',
    place: (service) => `1분 뒤 ${service} 리소스는 어디에서 실행됩니까?`,
  },
  topic: { quorate: '정족수', fenced: '펜싱', place: '서비스' },
  hint: '해당하는 노드가 없으면 아무것도 고르지 않습니다.',
  go: '장애를 일으키고 확인',
  skip: '답하지 않고 진행',
  watching: '시뮬레이션 시간으로 1분 동안 지켜봅니다',
  faster: '빠르게',
  right: '맞았습니다',
  wrong: '틀렸습니다',
  nobody: '없음',
  was: (names) => `실제 결과: ${names}`,
  record: (count) => `최근 예측 ${count}회:`,
  why: '정족수 설명 보기',
};

export const predictionMessages: Catalog<typeof en> = { en, ko };
