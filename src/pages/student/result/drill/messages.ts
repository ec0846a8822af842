import type { Catalog } from '../../../../text/translated';

const en = {
  preparing: 'Collecting the logs…',
  typed: (count: number) => (count === 1 ? 'You typed one command.' : `You typed ${count} commands.`),
  log: 'What this cause left in the logs',
  noLog: 'No warning or error in the logs comes from this cause alone.',
  way: 'How to find it',
  steps: { symptom: 'Symptom', area: 'Area', command: 'Command' },
  absence: 'The clue is what this output lacks.',
  hidden: 'The failure hid this output when the drill began.',
  repairWorks:
    'Run all steps in this order. In a copy of the drill as it began, they met every goal. If you have changed anything, reset the drill first.',
  repairFails: (reason: string) =>
    `These steps were not enough in a copy of the drill as it began. ${reason} The hints may show what else is needed.`,
  purposes: {
    cure: (cause: string) => `Fix: ${cause}`,
    recover: 'Recover from the failure',
    wait: 'Wait for the cluster',
  },
  changes: 'Your changes and the model repair',
  compared:
    'Both are compared with the start of the drill: the cluster configuration, configuration files, packages and storage connections.',
  own: 'Your changes',
  model: 'Model repair',
  notCompared: 'Your changes aren’t known. This work was begun in another release, and could not be replayed.',
  unchanged: 'None of these changed.',
  moreLines: (count: number) => (count === 1 ? '1 more line' : `${count} more lines`),
  unavailable: 'The causes of this drill could not be loaded.',
  planted: 'The drill began with this.',
  latent: 'The drill began with this, but only the next failure would have shown it.',
  weakened: 'A safeguard is weaker than at the start.',
  noneWeakened: (rules: number) => `${rules} rules found no weakened safeguard. They don’t cover every setting.`,
  notReviewed: 'No cluster is running, so its safeguards were not checked.',
};

const ko: typeof en = {
  preparing: '로그를 모으는 중…',
  typed: (count) => `명령을 ${count}개 입력했습니다.`,
  log: '이 원인이 로그에 남긴 흔적',
  noLog: '이 원인만으로 생긴 경고나 오류는 로그에 없습니다.',
  way: '찾는 방법',
  steps: { symptom: '증상', area: '영역', command: '명령' },
  absence: '이 출력에 빠져 있는 것이 단서입니다.',
  hidden: '드릴을 시작할 때는 장애에 가려 이 출력이 보이지 않았습니다.',
  repairWorks:
    '모든 단계를 순서대로 실행하십시오. 드릴 시작 상태의 복사본에서 실행해 보니 모든 목표를 달성했습니다. 직접 바꾼 것이 있으면 먼저 드릴을 초기화하십시오.',
  repairFails: (reason) =>
    `드릴 시작 상태의 복사본에서는 이 단계만으로 부족했습니다. ${reason} 남은 작업은 힌트를 참고하십시오.`,
  purposes: { cure: (cause) => `원인 제거: ${cause}`, recover: '장애 복구', wait: '클러스터가 안정될 때까지 대기' },
  changes: '내가 바꾼 것과 모범 수리',
  compared: '클러스터 설정, 설정 파일, 패키지, 스토리지 연결을 드릴을 시작할 때와 비교한 결과입니다.',
  own: '내가 바꾼 것',
  model: '모범 수리',
  notCompared: '다른 릴리스에서 시작한 작업을 다시 실행하지 못해, 무엇을 바꿨는지 알 수 없습니다.',
  unchanged: '비교한 항목에는 바뀐 것이 없습니다.',
  moreLines: (count) => `${count}줄 더 있음`,
  unavailable: '이 드릴의 원인을 불러오지 못했습니다.',
  planted: '드릴을 시작할 때부터 있던 원인입니다.',
  latent: '드릴을 시작할 때부터 있었으나 다음 장애 때에야 드러나는 원인입니다.',
  weakened: '시작할 때보다 약해진 안전장치가 있습니다.',
  noneWeakened: (rules) =>
    `규칙 ${rules}개로 검사했으나 약해진 안전장치는 찾지 못했습니다. 규칙이 모든 설정을 다루지는 않습니다.`,
  notReviewed: '실행 중인 클러스터가 없어 안전장치를 확인하지 못했습니다.',
};

export const answerMessages: Catalog<typeof en> = { en, ko };
