import type { Catalog } from '../../../text/translated';

// The hidden fault of an exam counts as a drill does.
const repairs = (count: number) => (count === 1 ? '1 repair' : `${count} repairs`);
const tasks = (count: number) => (count === 1 ? '1 task' : `${count} tasks`);

const en = {
  title: 'Progress by skill',
  note: 'Each level comes from something that you have done. It doesn’t predict your result in a real exam.',
  levels: {
    seen: 'Started',
    inLab: 'Done in a lab',
    guided: 'Done with help',
    built: 'Built alone',
    repaired: 'Repaired alone',
    unaided: 'Done alone',
    diagnosed: 'Done alone, harder repairs too',
  },
  begins: 'Not started. First chapter:',
  right: (right: number, of: number) => `${right} of ${of} right`,
  predicted: 'prediction made',
  predictions: 'Fault predictions',
  goals: (met: number, of: number) => `${met} of ${of} goals`,
  completed: 'completed',
  drills: {
    givenUp: (count: number) => `${repairs(count)} left unsolved`,
    hinted: (count: number) => `${repairs(count)} done with hints`,
    unaided: (count: number) => `${repairs(count)} done without hints`,
  },
  tasks: {
    failed: (count: number) => `${tasks(count)} not solved`,
    hinted: (count: number) => `${tasks(count)} solved with help`,
    unaided: (count: number) => `${tasks(count)} solved without help`,
  },
  lacks: {
    task: 'To do: a task or a challenge, without help',
    challenge: 'To do: one of its labs as a challenge',
    repair: 'To do: a drill without hints',
    harder: 'To do: two drills without hints, one above beginner',
  },
  questions: 'Answer earlier questions again',
  forget: 'Delete my answers',
  forgetNote:
    'This deletes your answers, predictions, skipped steps, and results of tasks and drills. Your work in labs is kept.',
};

const ko: typeof en = {
  title: '역량별 진도',
  note: '수준은 직접 해 본 것으로 정해집니다. 실제 시험의 결과를 예측하지는 않습니다.',
  levels: {
    seen: '시작함',
    inLab: '실습에서 완료',
    guided: '도움받아 완료',
    built: '혼자 구축함',
    repaired: '혼자 복구함',
    unaided: '혼자 완료',
    diagnosed: '어려운 복구까지 혼자 완료',
  },
  begins: '시작 전입니다. 첫 장:',
  right: (right, of) => `${of}개 중 ${right}개 정답`,
  predicted: '예측 완료',
  predictions: '장애 예측',
  goals: (met, of) => `목표 ${of}개 중 ${met}개`,
  completed: '완료',
  drills: {
    givenUp: (count) => `복구 ${count}건 미해결`,
    hinted: (count) => `복구 ${count}건을 힌트를 보고 해결`,
    unaided: (count) => `복구 ${count}건을 힌트 없이 해결`,
  },
  tasks: {
    failed: (count) => `과제 ${count}개 미해결`,
    hinted: (count) => `과제 ${count}개를 도움을 받아 해결`,
    unaided: (count) => `과제 ${count}개를 혼자 해결`,
  },
  lacks: {
    task: '남은 일: 도움 없이 과제나 도전 마치기',
    challenge: '남은 일: 실습 하나를 도전으로 마치기',
    repair: '남은 일: 힌트 없이 드릴 해결하기',
    harder: '남은 일: 중급 이상을 포함해 드릴 두 개를 힌트 없이 해결하기',
  },
  questions: '전에 푼 문제 다시 풀기',
  forget: '답안 삭제',
  forgetNote: '답안, 예측, 건너뛴 기록, 과제와 드릴의 결과를 삭제합니다. 실습에서 한 작업은 그대로 남습니다.',
};

export const skillMessages: Catalog<typeof en> = { en, ko };
