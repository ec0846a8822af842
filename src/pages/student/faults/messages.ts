import type { FaultRequest } from '../../../engine/protocol';
import { presetWords } from '../../../faults/words';

type Action = 'power' | 'processes' | 'disk' | 'link' | 'fence';

const en = {
  title: 'Faults',
  askFirst: 'Ask me first what will happen',
  refused: 'Nothing has changed: that is not running on this machine.',
  restart: 'Restart',
  shutdown: 'Shut down',
  broken: 'Broken now',
  before: 'This was broken before the exam began, and the lab does not ask for it:',
  mend: 'Mend',
  mendAll: 'Mend everything',
  presets: 'Ready-made',
  on: 'Machine',
  towards: 'towards',
  others: 'all others',
  groups: {
    power: 'Machine',
    processes: 'Processes',
    disk: 'Disk',
    link: 'Network',
    fence: 'What would fence it',
  } as Record<Action, string>,
  off: 'Pull the plug',
  crash: 'Panic',
  freeze: 'Freeze',
  kill: (name: string) => `Kill ${name}`,
  stop: (name: string) => `Halt ${name}`,
  fill: 'Full',
  slow: 'Slow',
  cut: 'Cut',
  oneWay: 'Deaf one way',
  loss: 'Lose 30 %',
  delay: '300 ms late',
  flap: 'Come and go',
  fails: "Can't switch it off",
  hangs: "Doesn't answer",
  everyone: 'all others',
  wrong: (fault: FaultRequest): string => describe(fault, en),
};

export type FaultWords = typeof en;

const ko: FaultWords = {
  title: '장애',
  askFirst: '장애를 일으키기 전에 결과 예측하기',
  refused: '바뀐 것이 없습니다. 이 머신에서 실행 중이 아닙니다.',
  restart: '재시작',
  shutdown: '종료',
  broken: '지금 고장 난 것',
  before: '시험을 시작하기 전부터 고장 나 있던 것입니다. 실습에서 요구한 고장이 아닙니다.',
  mend: '복구',
  mendAll: '모두 복구',
  presets: '준비된 장애',
  on: '머신',
  towards: '상대',
  others: '나머지 모두',
  groups: { power: '머신', processes: '프로세스', disk: '디스크', link: '네트워크', fence: '이 머신의 펜스 장치' },
  off: '전원 뽑기',
  crash: '커널 패닉',
  freeze: '멈추기',
  kill: (name) => `${name} 강제 종료`,
  stop: (name) => `${name} 정지`,
  fill: '가득 참',
  slow: '느려짐',
  cut: '끊기',
  oneWay: '한 방향만 끊기',
  loss: '30 % 손실',
  delay: '300 ms 지연',
  flap: '끊겼다 이어지기',
  fails: '전원 차단 실패',
  hangs: '응답 없음',
  everyone: '나머지 모두',
  wrong: (fault) => describe(fault, ko),
};

/** What is broken, told by the request that mends it. */
function describe(fault: FaultRequest, words: FaultWords): string {
  switch (fault.kind) {
    case 'link':
      return `${fault.from} ${fault.oneWay ? '→' : '–'} ${fault.to ?? words.everyone}${fault.network === undefined ? '' : ` (${fault.network})`}`;
    case 'cable':
      return `${fault.machine} ${fault.nic}`;
    case 'process':
      return `${fault.machine}: ${fault.name ?? fault.resource}`;
    case 'disk':
      return `${fault.machine}: ${words.groups.disk} ${fault.path ?? '/'}`;
    case 'fence':
      return `${fault.machine}: ${words.groups.fence}`;
    case 'power':
      return `${fault.machine}: ${words.freeze}`;
    case 'split':
      return fault.island.join(', ');
    case 'preset':
    case 'heal':
      return words.mendAll;
  }
}

/** A fault that is about to be made. */
export function faultText(fault: FaultRequest, language: 'ko' | 'en'): string {
  const words = faultWords(language);
  switch (fault.kind) {
    case 'preset':
      return [(fault.preset !== 'halves' && fault.machine) || [], presetWords[fault.preset][language].name]
        .flat()
        .join(': ');
    case 'power': {
      const action = (['off', 'crash', 'freeze', 'shutdown'] as const).find((each) => each === fault.action);
      return `${fault.machine}: ${words[action ?? 'restart']}`;
    }
    case 'process':
      return `${fault.machine}: ${words[fault.action === 'kill' ? 'kill' : 'stop'](fault.name ?? fault.resource ?? '')}`;
    case 'disk':
      return `${describe(fault, words)}: ${fault.action === 'fill' ? words.fill : words.slow}`;
    case 'fence':
      return `${describe(fault, words)}: ${fault.state === 'fails' ? words.fails : words.hangs}`;
    default:
      return `${describe(fault, words)}: ${words[(['loss', 'delay', 'flap'] as const).find((how) => how in fault) ?? 'cut']}`;
  }
}

export const faultWords = (language: 'ko' | 'en'): FaultWords => (language === 'ko' ? ko : en);
