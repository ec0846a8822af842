import type { Catalog } from '../../../../text/translated';

const en = {
  steps: 'Steps',
  overview: 'Overview',
  goals: 'Goals of this step',
  states: { reading: 'Reading', open: 'Not done', done: 'Done', held: 'Done, but interrupted' },
  next: 'Next',
  yourAnswer: 'Your answer',
  answerFirst: 'A few words are enough',
  submit: 'Note my answer',
  notGraded: 'This isn’t graded. Compare it with what follows.',
  unsure: 'I don’t know',
  youSaid: (answer: string) => `You said: ${answer}`,
  goesOn: 'The step goes on when you have answered.',
  goalsFollow: 'The rest of the step, its goals and their hints appear when you have answered.',
  afterQuestion: 'The rest of this step (think about the question first)',
  showCommand: 'Show the whole command',
  whichCommands: 'Hint: which commands?',
  commands: 'You need:',
  solution: 'Last hint: show the solution',
};

const ko: typeof en = {
  steps: '단계',
  overview: '개요',
  goals: '이 단계의 목표',
  states: { reading: '읽기', open: '미완료', done: '완료', held: '완료했으나 지금은 중단됨' },
  next: '다음',
  yourAnswer: '내 답',
  answerFirst: '짧게 적어도 됩니다',
  submit: '내 답 적어 두기',
  notGraded: '채점하지 않습니다. 이어지는 내용과 비교해 보십시오.',
  unsure: '모르겠습니다',
  youSaid: (answer) => `내 답: ${answer}`,
  goesOn: '답하면 다음 내용이 이어집니다.',
  goalsFollow: '답하면 다음 내용과 이 단계의 목표, 힌트가 나타납니다.',
  afterQuestion: '이 단계의 나머지 (질문을 먼저 생각해 보십시오)',
  showCommand: '명령 전체 보기',
  whichCommands: '힌트: 필요한 명령',
  commands: '필요한 명령:',
  solution: '마지막 힌트: 풀이 보기',
};

export type StepWords = typeof en;

export const stepMessages: Catalog<StepWords> = { en, ko };
