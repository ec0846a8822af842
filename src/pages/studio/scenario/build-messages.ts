import type { Catalog } from '../../../text/translated';
import { scenarioMessages } from './messages';

type Messages = typeof scenarioMessages.en;

const en: Messages = {
  ...scenarioMessages.en,
  steps: { ...scenarioMessages.en.steps, repair: 'Build it' },
  prompts: { ...scenarioMessages.en.prompts, repair: 'Build it as a student should' },
  recorded: { ...scenarioMessages.en.recorded, repair: 'The solution' },
  partOf: { ...scenarioMessages.en.partOf, repair: 'Solution' },
  noRepair: 'Record a solution first',
  sides: { broken: 'Before', repaired: 'After' },
  ticketNote: 'Describe what must work, but not the commands. One language is enough.',
  grading: 'Grading the start and your solution…',
  varying: 'Leaving out and reversing each line of your solution…',
  startPasses: 'The start already passes. Choose a test that your solution changes, or add a check.',
  repairPasses: 'Your solution passes.',
  repairFails: 'Your solution fails the test.',
  zipNote: 'The zip with solutions and the class page contain your solution. Give students only the link or their zip.',
};

const ko: Messages = {
  ...scenarioMessages.ko,
  steps: { ...scenarioMessages.ko.steps, repair: '구축하기' },
  prompts: { ...scenarioMessages.ko.prompts, repair: '학생이 해야 할 대로 구축하십시오' },
  recorded: { ...scenarioMessages.ko.recorded, repair: '구축 내용' },
  partOf: { ...scenarioMessages.ko.partOf, repair: '구축' },
  noRepair: '먼저 구축 과정을 기록하십시오',
  sides: { broken: '구축 전', repaired: '구축 후' },
  ticketNote: '무엇이 동작해야 하는지 쓰고 명령은 밝히지 마십시오. 한 언어로만 작성해도 됩니다.',
  grading: '시작 상태와 구축 결과를 채점하는 중입니다…',
  varying: '구축 명령을 한 줄씩 빼거나 반대로 바꾸어 보는 중입니다…',
  startPasses: '시작 상태가 이미 통과합니다. 구축으로 결과가 달라지는 테스트를 선택하거나 검사를 추가하십시오.',
  repairPasses: '구축하면 통과합니다.',
  repairFails: '구축해도 테스트에 실패합니다.',
  noLooseLine: (tried) => `한 줄이나 그 일부를 빼거나 반대로 바꾼 풀이 ${tried}가지는 모두 실패합니다.`,
  zipNote: '풀이 포함 zip과 수업 페이지에는 풀이가 들어 있습니다. 학생에게는 링크나 학생용 zip만 전달하십시오.',
};

/** For a scenario without damage, in which there is nothing to repair. */
export const buildMessages: Catalog<Messages> = { en, ko };
