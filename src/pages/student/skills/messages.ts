import type { Catalog } from '../../../text/translated';

// The hidden fault of an exam counts as a drill does.
const repairs = (count: number) => (count === 1 ? '1 repair' : `${count} repairs`);
const tasks = (count: number) => (count === 1 ? '1 task' : `${count} tasks`);

const en = {
  title: 'Your skills',
  lead: 'Each level comes from something that you have done. Open a skill to see what, and how to reach the next level. The levels predict no result of a real exam.',
  levels: { seen: 'Seen', guided: 'Guided', unaided: 'Unaided', diagnosed: 'Diagnosed' },
  notStarted: 'Not started',
  meanings: {
    seen: 'You answered a question or began a lab.',
    guided: 'You completed a lab, task or drill.',
    unaided: 'You both built and repaired it without help.',
    diagnosed: 'You also solved two drills without hints, one above beginner.',
  },
  right: (right: number, of: number) => `${right} of ${of} right`,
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
  lacks: { building: 'To do: build it, in a task or challenge.', repair: 'To do: repair it, in a drill.' },
  next: {
    heading: { task: (skill: string) => `Next task: ${skill}`, drill: (skill: string) => `Next drill: ${skill}` },
    missed: {
      task: 'You didn’t solve your last task of this kind on your own. Here is a new one.',
      drill: 'You didn’t solve your last drill in this skill on your own. Try again on another cluster.',
    },
    weakest: {
      task: 'You haven’t built anything in this skill without help yet. You get a request and a working cluster.',
      drill: 'You get a ticket and a broken cluster. A repair without hints counts towards the next level.',
    },
    start: { task: 'Start a task', drill: 'Start a drill' },
  },
  read: 'Read',
  lab: 'Lab',
  challenge: 'Challenge',
  drill: (level: string) => `Start a drill (${level.toLowerCase()})`,
  noDrills: 'This skill has no drills.',
  work: 'Your work',
  workText: 'One file holds your progress, unfinished labs and results. Opening it adds to what this browser has.',
  forget: 'Delete my answers',
  forgetNote:
    'This deletes your answers, predictions, task and drill results and review schedule. Your work in labs is kept.',
  session: {
    title: 'Ten-minute session',
    lead: 'Review the questions that are due, then practise what you got wrong, or your weakest skill.',
    summary: (questions: number, skill: string) =>
      `${questions === 0 ? 'A' : `${questions} ${questions === 1 ? 'question' : 'questions'} to review, then a`} task or drill: ${skill}.`,
    review: 'Review',
    position: (number: number, of: number) => `Question ${number} of ${of}`,
    next: 'Next question',
    finish: 'Finish the review',
    skip: 'Skip',
    more: 'Review more',
    noCards: 'Questions that you answer at the end of a chapter return here for review, at increasing intervals.',
    noneDue: (when: string) => `Nothing to review now. The next question is due ${when}.`,
  },
};

const ko: typeof en = {
  title: '내 역량',
  lead: '각 단계는 직접 해 본 것으로 정해집니다. 역량을 펼치면 근거와 다음 단계로 가는 방법이 나옵니다. 실제 시험의 결과를 예측하지는 않습니다.',
  levels: { seen: '접해 봄', guided: '따라 함', unaided: '혼자 함', diagnosed: '진단함' },
  notStarted: '시작 전',
  meanings: {
    seen: '문제를 풀거나 실습을 시작했습니다.',
    guided: '실습, 과제 또는 드릴을 마쳤습니다.',
    unaided: '구축과 수리를 모두 도움 없이 했습니다.',
    diagnosed: '여기에 더해 중급 이상을 포함해 드릴 두 개를 힌트 없이 해결했습니다.',
  },
  right: (right, of) => `${of}개 중 ${right}개 정답`,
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
  lacks: { building: '남은 일: 과제나 도전 모드에서 구축하기', repair: '남은 일: 드릴에서 수리하기' },
  next: {
    heading: { task: (skill) => `다음 과제: ${skill}`, drill: (skill) => `다음 드릴: ${skill}` },
    missed: {
      task: '지난번에 혼자 해결하지 못한 유형입니다. 새 과제로 다시 해 보십시오.',
      drill: '이 역량의 지난 드릴을 혼자 해결하지 못했습니다. 다른 클러스터에서 다시 해 보십시오.',
    },
    weakest: {
      task: '이 역량에서는 아직 혼자 구축해 본 것이 없습니다. 요청과 동작하는 클러스터가 주어집니다.',
      drill: '티켓과 고장 난 클러스터가 주어집니다. 힌트 없이 고치면 다음 단계에 반영됩니다.',
    },
    start: { task: '과제 시작', drill: '드릴 시작' },
  },
  read: '읽기',
  lab: '실습',
  challenge: '도전',
  drill: (level) => `드릴 시작(${level})`,
  noDrills: '이 역량에는 드릴이 없습니다.',
  work: '내 작업',
  workText: '진도, 진행 중인 실습, 결과를 파일 하나에 담습니다. 파일을 열면 이 브라우저의 작업과 합쳐집니다.',
  forget: '답안 삭제',
  forgetNote: '답안, 예측, 과제 및 드릴 결과와 복습 일정을 삭제합니다. 실습에서 한 작업은 그대로 남습니다.',
  session: {
    title: '10분 복습',
    lead: '복습할 때가 된 문제를 풀고, 틀렸던 것이나 가장 약한 역량을 연습합니다.',
    summary: (questions, skill) =>
      `${questions === 0 ? '' : `복습 문제 ${questions}개와 `}${skill} 과제나 드릴을 풉니다.`,
    review: '복습',
    position: (number, of) => `문제 ${number}/${of}`,
    next: '다음 문제',
    finish: '복습 마치기',
    skip: '건너뛰기',
    more: '더 복습하기',
    noCards: '각 장 끝의 문제를 풀면 간격을 늘려 가며 여기에 다시 나옵니다.',
    noneDue: (when) => `지금은 복습할 문제가 없습니다. 다음 복습: ${when}`,
  },
};

export const skillMessages: Catalog<typeof en> = { en, ko };
