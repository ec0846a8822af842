import { asTranslated, type Translated } from '../text/translated';

export interface Wording {
  readonly label: Translated;
  readonly text: Translated;
}

/** `on` lists machines, and is empty for a command that acts on the whole cluster. */
const at = (on: string) => ({
  en: on && ` on ${on}`,
  ko: on && `${on}에서 `,
  /** Before a noun. */
  koOf: on && `${on}의 `,
});

/** A step that is called by its file edits that file. */
const step = (name: string): Translated =>
  name.startsWith('/') ? { ko: `\`${name}\` 편집`, en: `editing \`${name}\`` } : asTranslated(`\`${name}\``);

const theStep = (name: string) => `${name.startsWith('/') ? 'The edit of' : 'The step'} \`${name}\``;

/** One of two lines that must have the same value. */
interface Side {
  readonly name: string;
  readonly on: string;
  readonly word: string;
}

const side = ({ name, on, word }: Side): Translated => ({
  ko: `${at(on).koOf}\`${name}\`에는 \`${word}\``,
  en: `\`${name}\`${at(on).en} has \`${word}\``,
});

/** `name` is a command's verb or a file. Korean particles follow a fixed noun, never a name. */
export const CAUSES = {
  missing: (name: string, on: string): Wording => ({
    label: { ko: `${at(on).ko}${name} 누락`, en: `no ${name}${at(on).en}` },
    text: {
      ko: `${at(on).ko}${step(name).ko} 단계가 빠졌습니다.`,
      en: `A step is missing${at(on).en}: ${step(name).en}.`,
    },
  }),
  refused: (name: string, on: string): Translated => ({
    ko: `${at(on).ko}${name} 실패`,
    en: `${name} failed${at(on).en}`,
  }),
  notEnough: (own: string, setting: string, name: string, on: string): Wording => ({
    label: CAUSES.missing(name, on).label,
    text: {
      ko: `\`${own}\`에서 \`${setting}\` 값을 설정했지만 그것만으로는 부족합니다. ${at(on).ko}${step(name).ko} 단계를 더하면 검사를 통과합니다.`,
      en: `You set \`${setting}\` in \`${own}\`, but that isn't enough. The check passes with one more step${at(on).en}: ${step(name).en}.`,
    },
  }),
  editNotEnough: (path: string, name: string, on: string): Wording => ({
    label: CAUSES.missing(name, on).label,
    text: {
      ko: `${at(on).koOf}\`${path}\` 파일은 한 번 더 고쳐야 합니다. 앞서 고친 내용만으로는 부족합니다.`,
      en: `\`${path}\`${at(on).en} needs another change: your edit of it isn't enough.`,
    },
  }),
  noWait: (name?: string): Wording => ({
    label: { ko: '기다리지 않고 진행', en: 'went on without waiting' },
    text: {
      ko: `앞의 작업이 끝나기 전에 ${name ? `\`${name}\`` : '다음'} 명령을 실행했습니다.`,
      en: `${name ? `\`${name}\`` : 'A command'} was run before the previous work had ended.`,
    },
  }),
  noFault: (): Wording => ({
    label: { ko: '장애 주입 또는 복구 누락', en: 'a fault not caused or cleared' },
    text: {
      ko: '장애를 일으키거나 복구하는 단계가 빠졌습니다.',
      en: 'A step is missing: causing or clearing a fault.',
    },
  }),
  notRepeated: (name: string, done: string, on: string): Wording => ({
    label: CAUSES.missing(name, on).label,
    text: {
      ko: `${step(name).ko} 단계를 ${done}에서는 했지만 ${on}에서는 하지 않았습니다.`,
      en: `${theStep(name)} was done on ${done}, but not on ${on}.`,
    },
  }),
  harmful: (name: string, on: string): Wording => ({
    label: { ko: `${at(on).koOf}불필요한 ${name}`, en: `an extra ${name}${at(on).en}` },
    text: {
      ko: `${at(on).koOf}\`${name}\` 작업이 원인입니다. 이 작업이 없으면 검사를 통과합니다.`,
      en: `The cause is \`${name}\`${at(on).en}: without it, the check passes.`,
    },
  }),
  fault: (): Wording => ({
    label: { ko: '직접 일으킨 장애', en: 'a fault of their own' },
    text: {
      ko: '직접 일으킨 장애가 원인입니다. 이 장애가 없으면 검사를 통과합니다.',
      en: 'The cause is a fault that you injected: without it, the check passes.',
    },
  }),
  wrongMachine: (name: string, on: string): Wording => ({
    label: { ko: `${name} 단계를 ${on}에서 실행`, en: `${name} on the wrong machine, ${on}` },
    text: {
      ko: `${step(name).ko} 단계를 ${on}에서 했지만, 다른 머신에서 해야 합니다.`,
      en: `${theStep(name)} was done on ${on}, but belongs on another machine.`,
    },
  }),
  tooLate: (name: string, before: string): Wording => ({
    label: { ko: `${name} 순서 오류`, en: `${name} too late` },
    text: {
      ko: `순서가 바뀌었습니다. \`${name}\` 명령이 \`${before}\` 명령보다 먼저여야 합니다.`,
      en: `The order is wrong: \`${name}\` must come before \`${before}\`.`,
    },
  }),
  tooEarly: (name: string): Wording => ({
    label: { ko: `${name} 순서 오류`, en: `${name} too early` },
    text: {
      ko: `\`${name}\` 명령을 너무 일찍 실행해서 실패했고, 그 뒤에 다시 실행하지 않았습니다.`,
      en: `\`${name}\` failed because it came too early, and it wasn't run again.`,
    },
  }),
  premature: (name: string): Wording => ({
    label: CAUSES.tooEarly(name).label,
    text: {
      ko: `\`${name}\` 명령을 너무 일찍 실행했습니다. 그 뒤에 한 작업보다 나중에 실행해야 합니다.`,
      en: `\`${name}\` came too early: it must follow work that you did after it.`,
    },
  }),
  wrongLine: (name: string, on: string): Wording => ({
    label: { ko: `${at(on).koOf}${name} 오류`, en: `a mistake in ${name}${at(on).en}` },
    text: {
      ko: `${at(on).koOf}\`${name}\` 내용이 잘못되었습니다.`,
      en: `There is a mistake in \`${name}\`${at(on).en}.`,
    },
  }),
  disagreement: (one: Side, other: Side): Wording => {
    const names = [...new Set([one.name, other.name])].sort();
    return {
      label: { ko: `${names.join(', ')}의 값 불일치`, en: `different values in ${names.join(' and ')}` },
      text: {
        ko: `같아야 하는 두 값이 서로 다릅니다. ${side(one).ko}, ${side(other).ko} 값을 썼습니다.`,
        en: `Two values must be the same, but ${side(one).en} and ${side(other).en}.`,
      },
    };
  },
  wrongWord: (name: string, on: string, word: string): Wording => ({
    label: CAUSES.wrongLine(name, on).label,
    text: {
      ko: `${at(on).koOf}\`${name}\`에서 \`${word}\` 부분이 잘못되었습니다.`,
      en: `\`${word}\` is wrong in \`${name}\`${at(on).en}.`,
    },
  }),
  wrongProgram: (word: string, on: string): Wording => ({
    label: { ko: `${at(on).koOf}명령 이름 오류`, en: `a wrong command name${at(on).en}` },
    text: {
      ko: `${at(on).ko}입력한 명령 이름 \`${word}\` 부분이 잘못되었습니다.`,
      en: `The command name \`${word}\` is wrong${at(on).en}.`,
    },
  }),
  stillInEffect: (name: string, on: string, word: string): Wording => ({
    label: {
      ko: `${at(on).koOf}${name} 수정이 적용되지 않음`,
      en: `a correction of ${name}${at(on).en} not in effect`,
    },
    text: {
      ko: `${at(on).koOf}\`${name}\`에서 잘못 쓴 \`${word}\` 부분은 고쳤지만, 그 영향이 아직 남아 있습니다.`,
      en: `You have corrected \`${word}\` in \`${name}\`${at(on).en}, but its effect remains.`,
    },
  }),
  extraWord: (name: string, on: string, word: string): Wording => ({
    label: CAUSES.wrongLine(name, on).label,
    text: {
      ko: `${at(on).koOf}\`${name}\`에서 \`${word}\` 부분을 빼고 복사본에서 다시 실행하자 검사를 통과했습니다.`,
      en: `In a copy, the check passed without \`${word}\` in \`${name}\`${at(on).en}.`,
    },
  }),
  lacks: (name: string, on: string): Wording => ({
    label: { ko: `${at(on).koOf}${name}에 빠진 내용`, en: `an incomplete ${name}${at(on).en}` },
    text: {
      ko: `${at(on).koOf}\`${name}\`에 빠진 내용이 있습니다.`,
      en: `Something is missing from \`${name}\`${at(on).en}.`,
    },
  }),
  next: (name: string, on: string): Wording => ({
    label: { ko: `진행 중: 다음은 ${name}`, en: `not finished: ${name} is next` },
    text: {
      ko: `아직 남은 작업이 있습니다. 다음은 ${at(on).koOf}${step(name).ko} 단계입니다.`,
      en: `The work isn't finished yet. The next step is ${step(name).en}${at(on).en}.`,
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
  nextStep: { ko: '다음과 같이 입력합니다.', en: 'Type:' },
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
