import type { Translated } from '../text/translated';
import { nameOf, stepName } from './line-names';
import { inside, lineName } from './quotation';
import type { Line } from './work/line';

export interface Wording {
  readonly label: Translated;
  readonly text: Translated;
  /** The student's lines that came to nothing, where a step is added. */
  readonly tried?: readonly Line[];
}

/** `on` lists machines, and is empty for a command that acts on the whole cluster. */
const at = (on: string) => ({
  en: on && ` on ${on}`,
  ko: on && `${on}에서 `,
  /** Before a noun. */
  koOf: on && `${on}의 `,
});

/** A line with its place, in the middle of a sentence. */
const your = (line: Line, on = ''): Translated => ({
  ko: at(on).koOf + lineName(line).ko,
  en: inside(lineName(line)) + at(on).en,
});

/** One of two lines that must have the same value. */
interface Side {
  readonly line: Line;
  readonly on: string;
  readonly word: string;
}

const side = ({ line, on, word }: Side): Translated => ({
  ko: `${your(line, on).ko}에는 \`${word}\``,
  en: `${your(line, on).en} has \`${word}\``,
});

const passed = ({ ko, en }: Translated): Translated => ({
  ko: `복사본에서는 ${ko} 검사를 통과했습니다.`,
  en: `In a copy, the check passed ${en}.`,
});

export const CONTRAST = {
  facts: (clauses: readonly Translated[]): Translated => ({
    ko: `검사를 통과한 복사본에서는 ${clauses.map(({ ko }) => ko).join('. 또한 ')}.`,
    en: `In a copy that passes the check, ${clauses.map(({ en }) => en).join(', and ')}.`,
  }),
  clause: ({ ko, en }: Translated, on: string): Translated => ({ ko: at(on).koOf + ko, en: en + at(on).en }),
  secret: { ko: '이 값이 설정되어 있습니다', en: 'it is set' },
  otherSecret: { ko: '다른 값으로 설정되어 있습니다', en: 'it has another value' },
  withRest: {
    ko: '검사를 통과한 복사본에서는 실습의 남은 단계도 진행했습니다.',
    en: "To pass the check, the copy also took the lab's remaining steps.",
  },
  word: (line: Line, on: string, from: string, to: string) =>
    passed({
      ko: `${your(line, on).ko}에서 \`${from}\` 대신 \`${to}\` 값을 쓰자`,
      en: `with \`${to}\` in place of \`${from}\` in ${your(line, on).en}`,
    }),
  added: (line: Line, on: string, word: string) =>
    passed({
      ko: `${your(line, on).ko}에 \`${word}\` 부분을 더하자`,
      en: `with \`${word}\` added to ${your(line, on).en}`,
    }),
  without: (line: Line, on: string, word: string) =>
    passed({
      ko: `${your(line, on).ko}에서 \`${word}\` 부분을 빼자`,
      en: `without \`${word}\` in ${your(line, on).en}`,
    }),
  changed: (line: Line, on: string, word = '') =>
    passed({
      ko: `${your(line, on).ko}${word && `의 \`${word}\` 부분`}을 고치자`,
      en: `after a change to ${word && `\`${word}\` in `}${your(line, on).en}`,
    }),
};

/** `name` is a command's verb, or the file that it edits. */
export const STEPS = {
  taken: (name: string, on: string) =>
    passed({
      ko: `${at(on).koOf}\`${name}\` ${name.startsWith('/') ? '편집' : '명령'}을 포함해 작업을 더 하자`,
      en: `after more work, including ${name.startsWith('/') ? 'an edit of' : 'a step with'} \`${name}\`${at(on).en}`,
    }),
  notEnough: (line: Line): Translated => ({
    ko: `${your(line).ko}만으로는 부족합니다.`,
    en: `${lineName(line).en} isn't enough.`,
  }),
  onlyInFile: (line: Line, file: string): Translated => ({
    ko: `${your(line).ko}은 \`${file}\` 파일만 바꾸었고, 그 뒤에 이 파일을 클러스터에 적용한 명령이 없습니다.`,
    en: `${lineName(line).en} changed only the file \`${file}\`, and no later command pushed that to the cluster.`,
  }),
  cameLater: (line: Line, name: string, on: string): Translated => ({
    ko: `복사본에서는 ${at(on).koOf}\`${name}\` 단계를 먼저 하자 성공했습니다. ${your(line).ko}은 실패한 뒤에 실행했습니다.`,
    en: `In a copy, it worked after a step with \`${name}\`${at(on).en}. ${lineName(line).en} came after the failure.`,
  }),
};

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
};

/** Korean particles follow a fixed noun, never a name. */
export const CAUSES = {
  noWait: (line?: Line): Wording => ({
    label: { ko: '기다리지 않고 진행', en: 'went on without waiting' },
    text: {
      ko: `앞의 작업이 끝나기 전에 ${line ? your(line).ko : '다음 명령'}을 실행했습니다.`,
      en: `${line ? lineName(line).en : 'A command'} was run before the previous work had ended.`,
    },
  }),
  noFault: (): Wording => ({
    label: { ko: '장애 주입 또는 복구 누락', en: 'a fault not caused or cleared' },
    text: {
      ko: '장애를 일으키거나 복구하는 단계가 빠졌습니다.',
      en: 'A step is missing: causing or clearing a fault.',
    },
  }),
  notRepeated: (line: Line, on: string): Wording => ({
    label: LABELS.missing(nameOf(line), on),
    text: {
      ko: `${your(line).ko}을 ${line.machine}에서는 실행했지만 ${on}에서는 하지 않았습니다.`,
      en: `${lineName(line).en} was done on ${line.machine}, but not on ${on}.`,
    },
  }),
  harmful: (line: Line, on: string): Wording => ({
    label: { ko: `${at(on).koOf}불필요한 ${stepName(line)}`, en: `an extra ${stepName(line)}${at(on).en}` },
    text: passed({ ko: `${your(line, on).ko}을 빼자`, en: `without ${your(line, on).en}` }),
  }),
  fault: (): Wording => ({
    label: { ko: '직접 일으킨 장애', en: 'a fault of their own' },
    text: {
      ko: '직접 일으킨 장애가 원인입니다. 이 장애가 없으면 검사를 통과합니다.',
      en: 'The cause is a fault that you injected: without it, the check passes.',
    },
  }),
  wrongMachine: (line: Line): Wording => ({
    label: {
      ko: `${nameOf(line)} 단계를 ${line.machine}에서 실행`,
      en: `${nameOf(line)} on the wrong machine, ${line.machine}`,
    },
    text: {
      ko: `${your(line).ko}을 ${line.machine}에서 실행했지만, 다른 머신에서 해야 합니다.`,
      en: `${lineName(line).en} was done on ${line.machine}, but belongs on another machine.`,
    },
  }),
  tooLate: (line: Line, before: Line): Wording => ({
    label: { ko: `${stepName(line)} 순서 오류`, en: `${stepName(line)} too late` },
    text: {
      ko: `순서가 바뀌었습니다. ${your(line).ko}이 ${your(before).ko}보다 먼저여야 합니다.`,
      en: `The order is wrong: ${your(line).en} must come before ${your(before).en}.`,
    },
  }),
  tooEarly: (line: Line): Wording => ({
    label: { ko: `${stepName(line)} 순서 오류`, en: `${stepName(line)} too early` },
    text: {
      ko: `${your(line).ko}을 너무 일찍 실행해서 실패했고, 그 뒤에 다시 실행하지 않았습니다.`,
      en: `${lineName(line).en} failed because it came too early, and it wasn't run again.`,
    },
  }),
  premature: (line: Line): Wording => ({
    label: CAUSES.tooEarly(line).label,
    text: {
      ko: `${your(line).ko}을 너무 일찍 실행했습니다. 그 뒤에 한 작업보다 나중에 실행해야 합니다.`,
      en: `${lineName(line).en} came too early: it must follow work that you did after it.`,
    },
  }),
  disagreement: (one: Side, other: Side): Wording => {
    const names = [...new Set([nameOf(one.line), nameOf(other.line)])].sort();
    return {
      label: { ko: `${names.join(', ')}의 값 불일치`, en: `different values in ${names.join(' and ')}` },
      text: {
        ko: `같아야 하는 두 값이 서로 다릅니다. ${side(one).ko}, ${side(other).ko} 값을 썼습니다.`,
        en: `Two values must be the same, but ${side(one).en} and ${side(other).en}.`,
      },
    };
  },
  stillInEffect: (line: Line, on: string, word: string): Wording => ({
    label: {
      ko: `${at(on).koOf}${nameOf(line)} 수정이 적용되지 않음`,
      en: `a correction of ${nameOf(line)}${at(on).en} not in effect`,
    },
    text: {
      ko: `${your(line, on).ko}에서 잘못 쓴 \`${word}\` 부분은 고쳤지만, 그 영향이 아직 남아 있습니다.`,
      en: `You have corrected \`${word}\` in ${your(line, on).en}, but its effect remains.`,
    },
  }),
  nextFault: (): Wording => ({
    label: { ko: '진행 중: 다음은 장애 주입', en: 'not finished: a fault is next' },
    text: {
      ko: '아직 남은 작업이 있습니다. 다음 단계는 장애를 일으키거나 복구하는 것입니다.',
      en: "The work isn't finished yet. The next step is to cause or clear a fault.",
    },
  }),
};

export const MESSAGES = {
  lineFailed: (error: string): Translated => ({
    ko: `이 명령은 실패했습니다: “${error}”`,
    en: `The command failed: “${error}”`,
  }),
  sameOn: (machines: string): Translated => ({
    ko: `${machines}도 마찬가지입니다.`,
    en: `The same goes for ${machines}.`,
  }),
  searching: {
    ko: '실패한 검사에서 거슬러 올라가며 원인을 찾고 있습니다…',
    en: 'Looking for the cause, from the failing check back to your commands…',
  },
  repairing: { ko: '고치는 방법을 복사본에서 시험하고 있습니다…', en: 'Trying a repair in a copy…' },
  nothingFails: {
    ko: '선택 질문을 제외한 모든 목표를 달성했고 테스트도 통과합니다.',
    en: 'Every goal is met, optional questions aside, and every trial is passed.',
  },
  solved: {
    ko: '지금 상태에서는 이 검사가 실패하지 않습니다.',
    en: 'In the present state, this check no longer fails.',
  },
  noCause: {
    ko: '시험해 본 변경으로는 원인을 찾지 못했습니다.',
    en: 'No cause was found among the changes that were tried.',
  },
  noCure: {
    ko: '검사를 통과하게 하는 명령은 찾지 못했으므로 다른 원인이 있을 수 있습니다. 이것부터 해결한 뒤 다시 확인하십시오.',
    en: 'No commands were found that make the check pass, so there may be another cause. Deal with this first, then look again.',
  },
  question: {
    ko: '이 목표는 질문이므로 답은 보여 주지 않습니다.',
    en: "This goal is a question, so its answer isn't shown.",
  },
  repair: {
    goal: {
      ko: '지금 상태에서 다음과 같이 하면 이 목표를 달성합니다. 복사본에서 확인했습니다.',
      en: 'This meets the goal from where you are now. It was tried in a copy:',
    },
    trial: {
      ko: '지금 상태에서 다음과 같이 고칩니다. 복사본에서는 실패했던 테스트를 통과했습니다.',
      en: 'This repairs it from where you are now. In a copy, the failed tests then passed:',
    },
    partial: {
      ko: '다음과 같이 이 실수를 바로잡습니다. 복사본에서 확인해 보니 그 뒤에도 할 일이 남아 있습니다.',
      en: 'This corrects that mistake. In a copy, more remained to be done after it:',
    },
  },
  erases: (name: string): Translated => ({
    ko: `주의: \`${name}\` 명령은 기존 내용을 지웁니다.`,
    en: `Caution: \`${name}\` erases what is there.`,
  }),
  nextStep: { ko: '다음 단계를 진행하는 한 가지 방법입니다.', en: 'This is one way to take the next step:' },
  noRepair: { ko: '지금 상태에서 고치는 명령은 찾지 못했습니다.', en: 'No repair was found for the present state.' },
  undo: ({ machine, text }: { machine: string; text: string }): Translated => ({
    ko: `${machine}의 \`${text}\` 명령 전으로 실행 취소하십시오.`,
    en: `Undo to before \`${text}\` on ${machine}.`,
  }),
  goOn: { ko: '그 뒤에 다음 내용으로 다시 진행하십시오.', en: 'Then go on with:' },
  look: ({ machine, text }: { machine: string; text: string }): Translated => ({
    ko: `${machine}에서 \`${text}\` 명령으로 확인할 수 있습니다.`,
    en: `To see it, run \`${text}\` on ${machine}.`,
  }),
} as const;
