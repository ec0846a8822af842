import type { Catalog } from '../../../text/translated';

const en = {
  unreadable: (what: string) => `The scenario can't be read: ${what}`,
  unreadableCure: 'Fix this file, and import it with all the files that it names.',
  placeholder: 'A placeholder goal.',
  noCheck: 'It has no check yet.',
  notDone: "This step isn't done yet.",
  wildcards: (file: string, max: number) => `the pattern ${file} has more than ${max} wildcards`,
  wildcardsCure: 'write it as several simpler patterns',
  tasks: {
    noGoal: 'No step has a verify script. Replace the placeholder goal in lab.yaml.',
    unchecked: (steps: string) => `These steps have no verify script, and so no goal: ${steps}.`,
    noSolution: 'No command is marked {{exec}}. Write solution.sh.',
    disabled: (commands: string) =>
      `before.sh: these commands don't exist on the machine and were disabled with ":": ${commands}. Install packages with dnf.`,
    foreign: (file: string, commands: string) =>
      `${file}: replace these commands, which don't exist on the machine: ${commands}.`,
    early:
      'The background and foreground scripts of all steps now run before the lab begins. Check that later steps still work.',
    leftOut: (scripts: string) => `A lab runs nothing at its end, so these scripts were left out: ${scripts}.`,
    noAssets: (pattern: string) => `No file in assets/ matches ${pattern}.`,
    translate: 'ko.md and en.md have the same text. Translate one of them.',
  },
};

const ko: typeof en = {
  unreadable: (what) => `시나리오를 읽을 수 없습니다: ${what}`,
  unreadableCure: '이 파일을 고치고, 여기에 적힌 파일을 모두 함께 가져옵니다.',
  placeholder: '임시 목표입니다.',
  noCheck: '아직 검사가 없습니다.',
  notDone: '이 단계가 아직 끝나지 않았습니다.',
  wildcards: (file, max) => `와일드카드가 ${max}개를 넘는 패턴입니다: ${file}`,
  wildcardsCure: '더 단순한 패턴으로 나누어 씁니다.',
  tasks: {
    noGoal: 'verify 스크립트가 있는 단계가 없습니다. lab.yaml의 임시 목표를 고치십시오.',
    unchecked: (steps) => `다음 단계는 verify 스크립트가 없어 목표가 없습니다: ${steps}`,
    noSolution: '{{exec}} 표시가 있는 명령이 없습니다. solution.sh를 작성하십시오.',
    disabled: (commands) =>
      `before.sh: 머신에 없는 다음 명령을 ":"로 비활성화했습니다: ${commands}. 패키지는 dnf로 설치하십시오.`,
    foreign: (file, commands) => `${file}: 머신에 없는 다음 명령을 바꾸십시오: ${commands}`,
    early:
      '모든 단계의 background, foreground 스크립트가 실습 시작 전에 실행됩니다. 뒤 단계가 그대로 동작하는지 확인하십시오.',
    leftOut: (scripts) => `실습이 끝날 때는 스크립트를 실행하지 않으므로 다음 파일은 가져오지 않았습니다: ${scripts}`,
    noAssets: (pattern) => `assets/에 다음 패턴과 맞는 파일이 없습니다: ${pattern}`,
    translate: 'ko.md와 en.md의 내용이 같습니다. 한쪽을 번역하십시오.',
  },
};

/** The errors of a Killercoda import, the goals that it writes, and the tasks that it leaves to the author. */
export const importMessages: Catalog<typeof en> = { en, ko };
