import type { Catalog } from '../../text/translated';

const en = {
  title: 'Simulated Pacemaker cluster',
  start: 'Start the cluster',
  starting: 'Starting the machines…',
  note: 'Quorate simulates it in your browser. Nothing is saved.',
  block: { idle: 'Run', waiting: 'Waiting…', running: 'Running…', done: 'Done', stopped: 'Stopped' },
  stop: 'Stop',
  runAgain: 'Run again',
  failed: 'This cluster can’t start.',
  oneSource: (names: string, example: string) => `Give exactly one of ${names}. For example: ${example}`,
  wrongValue: (given: string, values: string) => `${given} is not valid. Use one of: ${values}`,
  unknownOption: (name: string, names: string) => `There is no option “${name}”. Use one of: ${names}`,
  wrongSelector: (given: string) => `${given} is not a CSS selector.`,
  noBlocks: (given: string) => `${given} matches no code block in this page.`,
  noElement: (given: string) => `${given} names no element with text in this page.`,
  unreadable: (given: string, reason: string) => `${given} could not be read (${reason}).`,
  otherOrigin: 'a file on another site must be allowed by CORS',
  looksSaved: (given: string, fixed: string) => `${given} looks like a saved cluster. Use ${fixed}.`,
};

const ko: typeof en = {
  title: 'Pacemaker 클러스터 시뮬레이션',
  start: '클러스터 시작',
  starting: '머신을 시작하고 있습니다…',
  note: 'Quorate가 브라우저 안에서 시뮬레이션합니다. 아무것도 저장하지 않습니다.',
  block: { idle: '실행', waiting: '대기 중…', running: '실행 중…', done: '완료', stopped: '중지됨' },
  stop: '중지',
  runAgain: '다시 실행',
  failed: '클러스터를 시작할 수 없습니다.',
  oneSource: (names, example) => `${names} 중 하나만 지정해야 합니다. 예: ${example}`,
  wrongValue: (given, values) => `${given}: 올바른 값이 아닙니다. 사용할 수 있는 값: ${values}`,
  unknownOption: (name, names) => `“${name}” 옵션은 없습니다. 사용할 수 있는 옵션: ${names}`,
  wrongSelector: (given) => `${given}: CSS 선택자가 아닙니다.`,
  noBlocks: (given) => `${given}: 이 페이지에 해당하는 코드 블록이 없습니다.`,
  noElement: (given) => `${given}: 이 페이지에 해당 요소가 없거나 내용이 비어 있습니다.`,
  unreadable: (given, reason) => `${given}: 파일을 읽지 못했습니다(${reason}).`,
  otherOrigin: '다른 사이트의 파일은 CORS로 허용해야 합니다',
  looksSaved: (given, fixed) => `${given}: 저장된 클러스터로 보입니다. 다음과 같이 지정하세요: ${fixed}`,
};

/** What is said before a cluster has started, by the element and by the frame alone. */
export const embedMessages: Catalog<typeof en> = { en, ko };
