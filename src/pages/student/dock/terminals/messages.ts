import type { Catalog } from '../../../../text/translated';

const en = {
  menu: 'New terminal, or split',
  add: 'New terminal',
  addBelow: 'New terminal below',
  moveBelow: 'Move the terminal below',
  moveRight: 'Move the terminal to the right',
  moveBack: 'Move the terminal back to the tabs',
  close: 'Close the terminal',
  closeEditor: 'An editor has changes that are not saved. Close this terminal anyway?',
  maximize: 'Maximize the terminal',
  restore: 'Restore the terminal',
  several: 'Type on several',
  choose: 'Type on',
  start: 'Start',
  stop: 'Stop',
  typingOn: (machines: readonly string[]) => `Typing on ${new Intl.ListFormat('en-GB').format(machines)}`,
  notInCopy: (machine: string) => `This terminal belongs to your own cluster. The copy is in the tab ${machine}.`,
};

const ko: typeof en = {
  menu: '새 터미널 또는 화면 분할',
  add: '새 터미널',
  addBelow: '아래에 새 터미널',
  moveBelow: '터미널을 아래로 분할',
  moveRight: '터미널을 오른쪽으로 분할',
  moveBack: '터미널을 탭으로 되돌리기',
  close: '터미널 닫기',
  closeEditor: '편집기에 저장하지 않은 내용이 있습니다. 그래도 이 터미널을 닫으시겠습니까?',
  maximize: '터미널 최대화',
  restore: '터미널 크기 복원',
  several: '동시 입력',
  choose: '입력할 머신',
  start: '시작',
  stop: '중지',
  typingOn: (machines) => `${machines.join(', ')}에 동시 입력 중`,
  notInCopy: (machine) => `이 터미널은 내 클러스터의 것입니다. 복사본은 ${machine} 탭에 있습니다.`,
};

export const terminalsMessages: Catalog<typeof en> = { en, ko };
