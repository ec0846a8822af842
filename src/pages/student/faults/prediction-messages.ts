import type { Catalog } from '../../../text/translated';

const en = {
  title: 'What will happen?',
  question: {
    quorate: () => 'Which nodes keep quorum?',
    fenced: () => 'Which nodes get fenced?',
    place: (service: string) => `Where will ${service} run one minute later?`,
  },
  topic: { quorate: 'quorum', fenced: 'fencing', place: 'placement' },
  hint: 'If the answer is “none”, leave all boxes empty.',
  back: 'Back to the faults',
  go: 'Inject the fault',
  skip: 'Skip the prediction',
  watching: 'Watching for one simulated minute',
  faster: 'Faster',
  right: 'Correct',
  wrong: 'Incorrect',
  nobody: 'none',
  was: (names: string) => `Actual result: ${names}`,
  record: (count: number) => (count === 1 ? 'Your first prediction:' : `Your last ${count} predictions:`),
  why: {
    quorate: 'Explain the quorum',
    fenced: 'Show the moment of the fencing decision',
    place: 'Explain the placement',
  },
};

export type PredictionMessages = typeof en;

const ko: PredictionMessages = {
  title: '결과 예측',
  question: {
    quorate: () => '어느 노드가 쿼럼을 유지합니까?',
    fenced: () => '어느 노드가 펜싱됩니까?',
    place: (service) => `1분 뒤 ${service} 리소스는 어디에서 실행됩니까?`,
  },
  topic: { quorate: '쿼럼', fenced: '펜싱', place: '리소스 위치' },
  hint: '해당하는 노드가 없으면 아무것도 고르지 않습니다.',
  back: '장애 목록으로',
  go: '장애를 일으키고 확인',
  skip: '예측 건너뛰기',
  watching: '시뮬레이션 시간으로 1분 동안 지켜봅니다',
  faster: '빠르게',
  right: '정답입니다',
  wrong: '오답입니다',
  nobody: '없음',
  was: (names) => `실제 결과: ${names}`,
  record: (count) => `최근 예측 ${count}회:`,
  why: { quorate: '쿼럼 설명 보기', fenced: '펜싱 여부를 결정한 순간 보기', place: '리소스 위치 설명 보기' },
};

export const predictionMessages: Catalog<typeof en> = { en, ko };
