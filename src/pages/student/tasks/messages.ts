import type { Catalog } from '../../../text/translated';

const en = {
  hint: 'Hint',
  hintCounts: 'After the hint, this task no longer counts as unaided',
  moreHelp: 'Still stuck? Finish and grade shows what is missing, and a solution.',
  linkAbout: 'Copy link to this task',
  review: 'Review',
  solved: 'Solved',
  notSolved: 'Not solved yet',
  met: 'Done',
  partlyMet: 'Partly done',
  unmet: 'Not done',
  afterRepair:
    'Another problem in this review kept this from working. It earned its points in a copy with that problem repaired.',
  source: (title: string) => `Source: ${title}`,
  outdated: 'This solution is from an earlier release, and may lack precautions. A new task of this kind has them.',
  harm: 'This keeps you from passing',
  solution: 'One solution, from the start',
  sameKind: 'New task of this kind',
  sameCause: 'Drill with this cause',
  next: 'Next task',
  undoGrading: 'Undo and keep working',
  allTasks: 'All tasks',
  exam: {
    another: 'Draw another exam',
  },
};

const ko: typeof en = {
  hint: '힌트',
  hintCounts: '힌트를 보면 혼자 해결한 것으로 인정되지 않습니다',
  moreHelp: '그래도 막히면 끝내고 채점하십시오. 빠진 내용과 풀이를 볼 수 있습니다.',
  linkAbout: '이 과제의 링크 복사',
  review: '해설',
  solved: '해결',
  notSolved: '아직 해결하지 못했습니다',
  met: '완료',
  partlyMet: '일부 완료',
  unmet: '미완료',
  afterRepair:
    '이 해설에 나온 다른 문제 때문에 동작하지 않았습니다. 그 문제를 고친 복사본에서 확인하여 점수를 인정했습니다.',
  source: (title) => `출처: ${title}`,
  outdated: '이전 릴리스의 풀이이므로 예방 조치가 빠져 있을 수 있습니다. 같은 유형의 새 과제에서 확인하십시오.',
  harm: '다음 문제 때문에 합격할 수 없습니다',
  solution: '풀이 예(처음 상태 기준)',
  sameKind: '같은 유형의 새 과제',
  sameCause: '같은 원인의 드릴',
  next: '다음 과제',
  undoGrading: '실행 취소하고 계속 작업',
  allTasks: '모든 과제',
  exam: {
    another: '새 시험 받기',
  },
};

export const taskMessages: Catalog<typeof en> = { en, ko };
