import type { Catalog } from '../../../text/translated';

const en = {
  open: 'Open in Quorate',
  openHint: 'Continue in a new tab, where your work is saved',
  noTab: 'This page or your browser blocked the new tab.',
  tooLarge: 'These machines hold too much data to open in a new tab.',
  wayOut: 'Ctrl+F6 leaves the terminal.',
  waiting: (machine: string) => `The next command waits for the prompt of ${machine}.`,
  runNow: 'Run now',
  paused: 'Time is paused, so commands may not finish.',
  resume: 'Resume',
  unfinished: (machine: string) =>
    `An incomplete command on ${machine} was cancelled. Look for an unclosed quote or here-document.`,
  undo: 'Undo',
  resetHint: 'Return all machines to the start. You can undo this',
  wrongSaved: (url: string, reason: string) => `${url} could not be opened as a saved cluster. (${reason})`,
  publicFile:
    'A plain iframe needs a file that anyone can download, on Quorate’s site or on one that allows it by CORS.',
  notRun: (machine: string, line: string) => `${machine} isn’t running, so the commands stopped before: ${line}`,
  noMachine: (name: string, names: string) => `There is no machine “${name}”. Use one of: ${names}`,
  wrongRun: (reason: string) => `The shared run could not be opened. Check that it was copied whole. (${reason})`,
  internalError: (message: string) => `Internal error: ${message}`,
};

const ko: typeof en = {
  open: 'Quorate에서 열기',
  openHint: '새 탭에서 이어서 합니다. 새 탭에서는 작업이 저장됩니다',
  noTab: '이 페이지나 브라우저가 새 탭을 차단했습니다.',
  tooLarge: '머신에 데이터가 너무 많아 새 탭에서 열 수 없습니다.',
  wayOut: 'Ctrl+F6을 누르면 터미널에서 나갑니다.',
  waiting: (machine) => `${machine}에 프롬프트가 나오면 다음 명령을 실행합니다.`,
  runNow: '지금 실행',
  paused: '시간이 일시 정지되어 명령이 끝나지 않을 수 있습니다.',
  resume: '계속',
  unfinished: (machine) =>
    `${machine}에서 입력이 끝나지 않은 명령을 취소했습니다. 닫지 않은 따옴표나 here-document가 있는지 확인하세요.`,
  // Beside buttons that read 실행, the usual 실행 취소 would mean “cancel Run”.
  undo: '되돌리기',
  resetHint: '모든 머신이 처음 상태로 돌아갑니다. 되돌릴 수 있습니다',
  wrongSaved: (url, reason) => `${url} 파일을 저장된 클러스터로 열지 못했습니다. (${reason})`,
  publicFile: 'iframe만 쓸 때는 Quorate 사이트나 CORS를 허용하는 사이트에 파일을 공개해야 합니다.',
  notRun: (machine, line) => `${machine} 머신이 실행 중이 아니어서 다음 명령부터 실행하지 않았습니다: ${line}`,
  noMachine: (name, names) => `“${name}” 머신은 없습니다. 사용할 수 있는 머신: ${names}`,
  wrongRun: (reason) => `공유된 실행 기록을 열지 못했습니다. 끝까지 복사했는지 확인하세요. (${reason})`,
  internalError: (message) => `내부 오류: ${message}`,
};

export const frameMessages: Catalog<typeof en> = { en, ko };
