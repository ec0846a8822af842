import type { Catalog } from '../../../../text/translated';

const en = {
  steps: 'All steps',
  section: 'Section',
  stepsAt: (step: number, of: number) => `All steps (you are at ${step}/${of})`,
  sectionsAt: (section: number, of: number) => `Section ${section}/${of}: show all`,
  view: 'View',
  overview: 'Overview',
  goals: 'Goals of this step',
  states: { done: 'Done', held: 'Done, but interrupted' },
  next: (step: string) => `Next: ${step}`,
  yourAnswer: 'Your answer',
  answerFirst: 'Take a guess. It isn’t graded.',
  submit: 'Note my answer',
  toQuestion: 'Go to the question',
  skip: 'Skip the question',
  youSaid: (answer: string) => `You said: ${answer}`,
  goesOn: 'Answer the question to go on.',
  afterQuestion: 'The rest of this step (think about the question first)',
  showCommand: 'Show the whole command',
  whichCommands: 'Hint: which commands?',
  commands: 'You need these commands:',
  solution: 'Last hint: show the solution',
};

const ko: typeof en = {
  steps: '단계 목록',
  section: '절',
  stepsAt: (step, of) => `단계 목록(현재 ${step}/${of})`,
  sectionsAt: (section, of) => `절 ${section}/${of}: 모두 보기`,
  view: '보기',
  overview: '개요',
  goals: '이 단계의 목표',
  states: { done: '완료', held: '완료했으나 지금은 중단됨' },
  next: (step) => `다음: ${step}`,
  yourAnswer: '내 답',
  answerFirst: '채점하지 않으니 편하게 적어 보십시오.',
  submit: '내 답 적어 두기',
  toQuestion: '질문으로 이동',
  skip: '질문 건너뛰기',
  youSaid: (answer) => `내 답: ${answer}`,
  goesOn: '질문에 답하면 다음 내용이 이어집니다.',
  afterQuestion: '이 단계의 나머지 (질문을 먼저 생각해 보십시오)',
  showCommand: '명령 전체 보기',
  whichCommands: '힌트: 필요한 명령',
  commands: '필요한 명령:',
  solution: '마지막 힌트: 풀이 보기',
};

export type StepWords = typeof en;

export const stepMessages: Catalog<StepWords> = { en, ko };
