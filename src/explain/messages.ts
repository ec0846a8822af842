import type { Translated } from '../text/translated';
import { nameOf } from './line-names';
import type { Line } from './work/line';

/** `on` lists machines, and is empty for a command that acts on the whole cluster. */
const at = (on: string) => ({
  en: on && ` on ${on}`,
  ko: on && `${on}에서 `,
  /** Before a noun. */
  koOf: on && `${on}의 `,
});

export const LABELS = {
  missing: (name: string, on: string) => ({ ko: `${at(on).ko}${name} 누락`, en: `no ${name}${at(on).en}` }),
  refused: (name: string, on: string) => ({ ko: `${at(on).ko}${name} 실패`, en: `${name} failed${at(on).en}` }),
  wrongLine: (name: string, on: string) => ({
    ko: `${at(on).koOf}${name} 오류`,
    en: `a mistake in ${name}${at(on).en}`,
  }),
  lacks: (name: string, on: string) => ({
    ko: `${at(on).koOf}${name}에 빠진 내용`,
    en: `an incomplete ${name}${at(on).en}`,
  }),
  next: (name: string) => ({ ko: `진행 중: 다음은 ${name}`, en: `not finished: ${name} is next` }),
  noWait: { ko: '기다리지 않고 진행', en: 'went on without waiting' },
  noFault: { ko: '장애 주입 또는 복구 누락', en: 'a fault not caused or cleared' },
  ownFault: { ko: '직접 일으킨 장애', en: 'a fault of their own' },
  extra: (name: string, on: string) => ({ ko: `${at(on).koOf}불필요한 ${name}`, en: `an extra ${name}${at(on).en}` }),
  wrongMachine: (line: Line) => ({
    ko: `${nameOf(line)} 단계를 ${line.machine}에서 실행`,
    en: `${nameOf(line)} on the wrong machine, ${line.machine}`,
  }),
  tooLate: (name: string) => ({ ko: `${name} 순서 오류`, en: `${name} too late` }),
  tooEarly: (name: string) => ({ ko: `${name} 순서 오류`, en: `${name} too early` }),
  disagreement: (names: readonly string[]) => ({
    ko: `${names.join(', ')}의 값 불일치`,
    en: `different values in ${names.join(' and ')}`,
  }),
};

export const MESSAGES = {
  sameOn: (machines: string): Translated => ({
    ko: `${machines}도 마찬가지입니다.`,
    en: `The same goes for ${machines}.`,
  }),
  searching: {
    ko: '실패한 검사에서 거슬러 올라가며 원인을 찾고 있습니다…',
    en: 'Looking for the cause, from the failing check back to your commands…',
  },
  repairing: { ko: '고치는 방법을 시험하고 있습니다…', en: 'Trying a repair…' },
  nothingFails: {
    ko: '선택 질문을 제외한 모든 목표를 달성했고 테스트도 통과합니다.',
    en: 'Every goal is met, optional questions aside, and every trial is passed.',
  },
  solved: {
    ko: '지금 상태에서는 이 검사가 실패하지 않습니다.',
    en: 'This check no longer fails.',
  },
  noCause: {
    ko: '원인을 찾지 못했습니다.',
    en: 'No cause was found.',
  },
  noCure: {
    ko: '검사를 통과하게 하는 명령은 찾지 못했으므로 다른 원인이 있을 수 있습니다. 이것부터 해결한 뒤 다시 확인하십시오.',
    en: 'No commands were found that make the check pass, so there may be another cause. Deal with this first, then look again.',
  },
  unanswered: { ko: '아직 답하지 않았습니다.', en: 'There is no answer yet.' },
  disaster: {
    ko: '이 장애를 견디는 설계는 여러 가지입니다. 힌트는 지금까지 만든 설계에 맞춰 안내합니다.',
    en: 'Many designs survive this disaster. The hints follow the one that you have begun.',
  },
  question: {
    ko: '이 목표는 질문이므로 답은 보여 주지 않습니다.',
    en: "This goal is a question, so its answer isn't shown.",
  },
  repair: {
    goal: {
      ko: '지금 상태에서 다음과 같이 하면 이 목표를 달성합니다.',
      en: 'This meets the goal from where you are now:',
    },
    trial: {
      ko: '지금 상태에서 다음과 같이 고치면 실패한 테스트를 통과합니다.',
      en: 'This repairs it from where you are now:',
    },
    partial: {
      ko: '다음과 같이 하면 이 원인은 없어지지만, 할 일이 더 남아 있습니다.',
      en: 'This removes the cause, but more remains to be done:',
    },
  },
  repairedAbove: {
    ko: '앞의 원인을 고치는 명령으로 함께 고쳐집니다.',
    en: 'The repair of the previous cause covers this too.',
  },
  erases: (name: string): Translated => ({
    ko: `주의: \`${name}\` 명령은 기존 내용을 지웁니다.`,
    en: `Caution: \`${name}\` erases what is there.`,
  }),
  nextStep: { ko: '다음 단계를 진행하는 한 가지 방법입니다.', en: 'This is one way to take the next step:' },
  noRepair: { ko: '지금 상태에서 고치는 명령은 찾지 못했습니다.', en: 'No repair was found for the present state.' },
  undo: ({ machine, text }: { machine: string; text: string }): Translated => ({
    ko: `실행 취소로 ${machine}의 \`${text}\` 명령 전까지 되돌리십시오.`,
    en: `Undo to before \`${text}\` on ${machine}.`,
  }),
  goOn: { ko: '그런 다음 아래와 같이 진행하십시오.', en: 'Then go on with:' },
  look: ({ machine, text }: { machine: string; text: string }): Translated => ({
    ko: `${machine}에서 \`${text}\` 명령으로 확인할 수 있습니다.`,
    en: `To see it, run \`${text}\` on ${machine}.`,
  }),
} as const;
