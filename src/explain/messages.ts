import type { Translated } from '../text/translated';

export const MESSAGES = {
  sameOn: (machines: string): Translated => ({
    ko: `${machines}도 마찬가지입니다.`,
    en: `Same for ${machines}.`,
  }),
  inTest: ({ en, ko }: Translated): Translated => ({
    ko: `테스트 중에 확인한 상태입니다. ${ko}`,
    en: `During the test: ${en}`,
  }),
  slipIn: (place: string): Translated => ({ ko: `${place}의 입력 실수`, en: `a slip in ${place}` }),
  failed: (error: string): Translated => ({
    ko: `이 명령은 실패했습니다: “${error}”`,
    en: `This command failed: “${error}”`,
  }),
  tryValue: (word: string): Translated => ({ ko: `\`${word}\` 값을 써 보십시오.`, en: `Try \`${word}\`.` }),
  tryAdding: (word: string): Translated => ({
    ko: `\`${word}\` 부분을 추가해 보십시오.`,
    en: `Try adding \`${word}\`.`,
  }),
  tryWithout: (word: string): Translated => ({
    ko: `\`${word}\` 부분을 빼 보십시오.`,
    en: `Try it without \`${word}\`.`,
  }),
  heldBefore: { ko: '이 줄을 실행하기 전까지는 목표를 지켰습니다.', en: 'The goal was met before this line.' },
  lostOrders: { ko: '주문 유실', en: 'lost orders' },
  lost: (orders: string): Translated => ({
    ko: `이 줄 때문에 다음 주문이 서비스의 모든 사본에서 사라졌습니다: ${orders}.`,
    en: `Because of this line, these orders are gone from all of the service's copies: ${orders}.`,
  }),
  searching: { ko: '입력한 명령을 살펴보고 있습니다…', en: 'Looking at your commands…' },
  repairing: { ko: '다음 힌트의 명령을 실행해 보고 있습니다…', en: "Trying the next hint's command…" },
  nothingFails: {
    ko: '선택 질문을 제외한 모든 목표를 달성했고 테스트도 통과합니다.',
    en: 'Every goal is met, optional questions aside, and every test is passed.',
  },
  unfinishedJob: (machine: string, command: string): Translated => ({
    ko: `${machine}에서 백그라운드 작업이 아직 실행 중이며, 남은 부분은 채점에 포함되지 않았습니다: ${command}`,
    en: `A background job on ${machine} was still running, and grading has left out the rest of it: ${command}`,
  }),
  uncommitted: (machine: string): Translated => ({
    ko: `${machine}의 crm에서 commit하지 않은 변경 사항은 채점에 포함되지 않았습니다.`,
    en: `Grading has left out the changes in crm on ${machine} that were not committed.`,
  }),
  solved: {
    ko: '지금 상태에서는 이 검사가 실패하지 않습니다.',
    en: 'This check no longer fails.',
  },
  noCause: {
    ko: '원인을 찾지 못했습니다.',
    en: 'No cause was found.',
  },
  unanswered: { ko: '아직 답하지 않았습니다.', en: 'There is no answer yet.' },
  question: {
    ko: '이 목표는 질문이므로 답은 보여 주지 않습니다.',
    en: "This goal is a question, so its answer isn't shown.",
  },
  comesFirst: { ko: '먼저 할 일이 있습니다.', en: 'Something else comes first.' },
  notEnough: { ko: '이 단계만으로는 해결되지 않습니다.', en: "This step alone won't fix it." },
  erases: (name: string): Translated => ({
    ko: `주의: \`${name}\` 명령은 기존 내용을 지웁니다.`,
    en: `Caution: \`${name}\` erases what is there.`,
  }),
  undo: {
    ko: '실행 취소로 이 줄 전까지 되돌릴 수 있습니다.',
    en: 'You can undo to before this line.',
  },
  onlyUndo: {
    ko: '명령으로는 고칠 수 없습니다. 이 줄 전까지 실행을 취소하십시오.',
    en: 'No command repairs this. Undo to before this line.',
  },
  undoOrReset: {
    ko: '명령으로는 고칠 수 없습니다. 목표를 어기기 전까지 실행을 취소하거나 처음부터 다시 시작하십시오.',
    en: 'No command repairs this. Undo to before it happened, or start over.',
  },
  lostGoal: (goal: Translated): Translated => ({
    ko: `다른 목표를 이미 어겼고, 명령으로는 고칠 수 없습니다: “${goal.ko}” 먼저 어기기 전까지 실행을 취소하거나 처음부터 다시 시작하십시오.`,
    en: `Another goal is broken, and no command repairs it: “${goal.en}” First undo to before that, or start over.`,
  }),
  passed: { ko: '실습은 통과했습니다.', en: 'The lab is passed.' },
  look: ({ machine, text }: { machine: string; text: string }): Translated => ({
    ko: `${machine}에서 \`${text}\` 명령으로 확인합니다.`,
    en: `See \`${text}\` on ${machine}.`,
  }),
} as const;
