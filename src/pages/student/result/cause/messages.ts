import type { Catalog } from '../../../../text/translated';

const en = {
  find: 'Find the cause',
  findAsHint: 'Find the cause (counts as a hint)',
  unavailable: 'This work has no record of its commands, so its mistakes can’t be traced.',
  cancel: 'Cancel',
  stale: 'You have changed something since this was found.',
  again: 'Look again',
  watch: 'Watch my cluster fail',
  lostBy: 'This line lost data:',
  goBack: 'Go back to before this line',
  takesBack: {
    commands: (count: number) =>
      `This also takes back ${count === 1 ? 'one other command' : `${count} other commands`}.`,
    answers: (count: number) =>
      `You lose ${count === 1 ? 'the answer' : `the ${count} answers`} that you have given since then.`,
    otherActions: 'What you have done outside the terminal since then, such as a fault, is taken back too.',
  },
  undoRestores: 'Undo brings your work back.',
  onlyBack: 'To take the line back, press “Go back to before this line” above.',
  wentBack: (machine: string, line: string) =>
    `You are back before “${line}” on ${machine}. Undo returns to your later work.`,
  wentFurtherBack: (machine: string, line: string) =>
    `Several lines had to be undone together, so you are back before “${line}” on ${machine}. Undo returns to your later work.`,
  read: (chapter: string) => `Read “${chapter}”`,
  showInTerminal: 'Show my line in the terminal',
  endsChallenge: 'After the next hint, this attempt no longer counts as a challenge.',
  afterGrading: 'What you type now doesn’t change this result.',
};

const ko: typeof en = {
  find: '원인 찾기',
  findAsHint: '원인 찾기(힌트로 기록됩니다)',
  unavailable: '이 작업은 명령 기록이 없어 원인을 찾을 수 없습니다.',
  cancel: '취소',
  stale: '원인을 찾은 뒤에 바꾼 내용이 있습니다.',
  again: '다시 살펴보기',
  watch: '내 클러스터가 실패하는 과정 보기',
  lostBy: '다음 명령으로 데이터를 잃었습니다.',
  goBack: '이 명령 전으로 돌아가기',
  takesBack: {
    commands: (count) => `다른 명령 ${count}개도 함께 취소됩니다.`,
    answers: (count) => `그 뒤에 제출한 답 ${count}개도 취소됩니다.`,
    otherActions: '장애 주입처럼 그 뒤에 터미널 밖에서 한 작업도 취소됩니다.',
  },
  undoRestores: '실행 취소를 누르면 다시 복원됩니다.',
  onlyBack: '이 명령을 취소하려면 위의 “이 명령 전으로 돌아가기”를 누르십시오.',
  wentBack: (machine, line) =>
    `${machine}에서 “${line}” 명령을 실행하기 전으로 돌아왔습니다. 실행 취소를 누르면 그 뒤의 작업이 복원됩니다.`,
  wentFurtherBack: (machine, line) =>
    `여러 명령을 함께 취소해야 하므로 ${machine}에서 “${line}” 명령을 실행하기 전으로 돌아왔습니다. 실행 취소를 누르면 그 뒤의 작업이 복원됩니다.`,
  read: (chapter) => `“${chapter}” 읽기`,
  showInTerminal: '내 명령을 터미널에서 보기',
  endsChallenge: '다음 힌트를 보면 이번 시도는 도전으로 인정되지 않습니다.',
  afterGrading: '지금 입력하는 명령은 이 결과에 반영되지 않습니다.',
};

export const causeMessages: Catalog<typeof en> = { en, ko };
