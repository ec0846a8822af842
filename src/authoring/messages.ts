import { say } from '../text/mistake';
import { type Catalog, inBoth, type Translated } from '../text/translated';

/** What keeps an exercise, or one of its lines, from being imported. */
export const IMPORT = {
  otherNodes: () =>
    say({
      ko: ['이미 가져온 문서라서 단계마다 머신이 정해져 있습니다.', '--nodes는 원래 문서에 지정합니다.'],
      en: ['this text was imported before, so its steps name their machines', 'give --nodes with the original text'],
    }),
  noCommands: () =>
    say({
      ko: ['명령을 찾지 못했습니다.', '명령을 sh 코드 블록에 넣거나 "node1# " 같은 프롬프트 뒤에 씁니다.'],
      en: ['no commands were found', 'put them into a code block marked sh, or behind a prompt such as "node1# "'],
    }),
  noMachines: () =>
    say({
      ko: [
        '머신도 명령도 찾지 못했습니다.',
        '"10.0.0.11 web1" 같은 hosts 파일의 줄이나, 명령이 있는 가이드를 붙여 넣습니다.',
      ],
      en: [
        'neither machines nor commands were found',
        'paste lines of a hosts file, such as "10.0.0.11 web1", or a guide with commands',
      ],
    }),
  tooLong: (most: number) =>
    say({
      ko: [`본문이 ${most}자를 넘습니다.`, '여러 실습으로 나눕니다.'],
      en: [`the text has more than ${most} characters`, 'divide it into several labs'],
    }),
  tooManyAddresses: (most: number) =>
    say({
      ko: [`서로 다른 주소가 ${most}개를 넘습니다.`, '클러스터에 필요한 머신만 남깁니다.'],
      en: [`there are more than ${most} different addresses`, 'keep only the machines that the cluster needs'],
    }),
  tooManyCommands: (most: number) =>
    say({
      ko: [`명령이 ${most}개를 넘습니다.`, '여러 실습으로 나눕니다.'],
      en: [`there are more than ${most} commands`, 'divide the exercise into several labs'],
    }),
  failed: (command: string, said: string) =>
    say({
      ko: [`${command}: ${said}`, '명령을 고치거나 그 명령에 필요한 단계를 추가한 뒤 다시 가져옵니다.'],
      en: [`${command}: ${said}`, 'correct the command or add the step that it needs, and import again'],
    }),
  unsimulated: (command: string, said: string) =>
    say({
      ko: [
        `${command}: ${said}`,
        'Quorate의 한계이며, 명령은 옳을 수 있습니다. 이 단계를 빼거나 다른 방법으로 바꿉니다.',
      ],
      en: [
        `${command}: ${said}`,
        'the command may be right, but Quorate lacks this; leave the step out, or do it another way',
      ],
    }),
  editor: (path: string) =>
    say({
      ko: [`편집기에서 ${path} 파일에 무엇을 쓰는지 알 수 없습니다.`, '명령 바로 뒤의 코드 블록에 파일 내용을 씁니다.'],
      en: [
        `it isn't shown what the editor writes into ${path}`,
        'give the lines in a code block right after the command',
      ],
    }),
  unsupplied: (what: string, why: Translated) =>
    say({
      ko: [`${why.ko} (사전 준비에서 “${what}” 문단 전체를 뺐습니다)`, '사전 준비에서 이 줄을 고치거나 지웁니다.'],
      en: [`${why.en} (the setup's whole paragraph “${what}” is left out)`, 'correct or delete that line of the setup'],
    }),
  ungraded: (command: string) =>
    say({
      ko: [
        `어떤 목표도 이 명령을 확인하지 않습니다: ${command}`,
        '채점하려면 목표를 추가하고 lab.yaml의 exempt에서 지웁니다.',
      ],
      en: [`no goal checks this command: ${command}`, 'to grade it, add a goal and take it out of exempt in lab.yaml'],
    }),
  idle: (commands: string) =>
    say({
      ko: [
        `다음 명령은 여기서 아무것도 바꾸지 않으므로 채점하지 않습니다: ${commands}`,
        '무언가를 바꿔야 하는 명령이라면 before.sh에서 시작 상태를 그에 맞게 고칩니다.',
      ],
      en: [
        `these change nothing here, so they aren't checked: ${commands}`,
        'if one should change something, prepare the start for it in before.sh',
      ],
    }),
  unwritten: (lines: string) =>
    say({
      ko: [
        `다음 줄은 파일에서 들어갈 자리를 알 수 없어 쓰지 않았습니다: ${lines}`,
        '필요한 줄이라면 sed 같은 명령으로 추가합니다.',
      ],
      en: [
        `these lines weren't written, since their place in the file is unknown: ${lines}`,
        'if they are needed, add them with a command such as sed',
      ],
    }),
  unchecked: (values: Translated) =>
    say({
      ko: [`다음 내용을 직접 확인하는 목표는 없습니다: ${values.ko}`, '채점하려면 검사를 추가합니다.'],
      en: [`no goal checks this directly: ${values.en}`, 'to grade it, add a check'],
    }),
  offered: (id: string, value: Translated) =>
    say({
      ko: [`다음 값은 요구하지 않습니다: ${value.ko}`, `요구하려면 프런트 매터의 goals에 "${id}: {}" 항목을 씁니다.`],
      en: [`this isn't demanded: ${value.en}`, `to demand it, put "${id}: {}" under goals in the front matter`],
    }),
  literal: (paths: string) =>
    say({
      ko: [
        `다음 파일은 줄 단위로 비교하므로, 같은 뜻을 다르게 쓴 풀이를 알아보지 못합니다: ${paths}`,
        '학생에게 그 줄을 그대로 알려 주거나, 그 목표 대신 효과를 확인하는 검사를 추가합니다.',
      ],
      en: [
        `these files are compared line by line, so the goals can't tell that other words mean the same: ${paths}`,
        'give students the very lines, or replace that goal with a check of their effect',
      ],
    }),
  extras: () =>
    say({
      ko: [
        'sudo 명령이나 데이터베이스 권한을 더 주거나 마운트 옵션을 다르게 쓴 풀이는 목표가 가려내지 못합니다.',
        '이를 막으려면 검사를 추가합니다.',
      ],
      en: [
        "the goals can't tell whether a student allows further sudo commands or database grants, or uses other mount options",
        'to rule that out, add a check',
      ],
    }),
  visible: (what: string) =>
    say({
      ko: [
        `문장 속의 명령과 파일 내용은 과제에서도 학생에게 보입니다: ${what}`,
        '숨기려면 그 단계를 과제(task)로 지정합니다.',
      ],
      en: [
        `students still see a command in a sentence, or a file's text: ${what}`,
        'to hide it, mark that step as a task',
      ],
    }),
  uneven: (nodes: string, commands: string) =>
    say({
      ko: [
        `다음 명령은 ${nodes}에서는 실행하지 않았습니다: ${commands}`,
        '그 노드에도 필요하다면 그 단계의 머신에 추가합니다.',
      ],
      en: [
        `these were not typed on ${nodes}: ${commands}`,
        'if they are needed there too, add those machines to their steps',
      ],
    }),
  noFailover: (seen: Translated) =>
    say({
      ko: [
        `페일오버가 작동하지 않습니다. ${seen.ko}`,
        '모든 노드를 준비합니다. 의도한 것이라면 프런트 매터의 quorate 아래에 broken: [failover] 항목을 씁니다.',
      ],
      en: [
        `the failover doesn't work. ${seen.en}`,
        'prepare every node or, if you intend this, put broken: [failover] under quorate in the front matter',
      ],
    }),
  unkept: (source: string) =>
    say({
      ko: [
        `풀이가 이 장애를 견디는 것을 확인하지 못해 테스트에 넣지 않았습니다: ${source}`,
        '테스트하려면 이 장애에서도 서비스가 유지되도록 명령을 고치고 다시 가져옵니다.',
      ],
      en: [
        `the solution was not seen to survive this fault, so no test plays it: ${source}`,
        'to test it, correct the commands so that a service outlasts it, and import again',
      ],
    }),
  tolerated: (weakness: Translated) =>
    say({
      ko: [
        `풀이가 다음 약점을 남기므로 학생에게도 허용됩니다: ${weakness.ko}`,
        '의도한 것이 아니라면 명령을 고치고 다시 가져옵니다.',
      ],
      en: [
        `your commands leave this weakness, so students may too: ${weakness.en}`,
        "if you don't intend that, correct the commands and import again",
      ],
    }),
  untriedFailover: () =>
    say({
      ko: [
        '노드를 내리거나 서비스를 옮기는 명령이 없습니다. 문장으로만 설명한 페일오버는 실행하지 않습니다.',
        'pcs node standby 같은 명령을 추가합니다.',
      ],
      en: [
        'no command takes a node down or moves a service; a failover that only sentences describe is not played',
        'add a command such as pcs node standby',
      ],
    }),
  waived: (script: string, what: Translated) =>
    say({
      ko: [`${script}: ${what.ko}`, '다시 채점하려면 프런트 매터의 accepted에서 그 풀이를 지웁니다.'],
      en: [`${script}: ${what.en}`, 'to undo that, take this solution out of accepted in the front matter'],
    }),
  orphan: (id: string) =>
    say({
      ko: [`수정한 목표가 더 이상 제안되지 않습니다: ${id}`, '프런트 매터의 goals에서 지웁니다.'],
      en: [`a goal that you changed is no longer proposed: ${id}`, 'take it out of goals in the front matter'],
    }),
  strayBeside: (command: string) =>
    say({
      ko: [
        `다음 명령 곁의 줄은 명령처럼 보이지만 실행하지 않았습니다: ${command}`,
        '명령이라면 블록의 모든 명령 앞에 프롬프트를 씁니다.',
      ],
      en: [
        `a line beside this command looks like a command too, and was not played: ${command}`,
        'if it is one, give every command in the block a prompt',
      ],
    }),
  frontMatter: (names: string) =>
    say({
      ko: [`프런트 매터의 다음 항목은 가져오지 않았습니다: ${names}`, '학생이 읽어야 하는 내용은 본문으로 옮깁니다.'],
      en: [`these fields of the front matter were left out: ${names}`, 'move what students should read into the text'],
    }),
  noGoals: () =>
    say({
      ko: ['명령에서 확인할 수 있는 결과를 찾지 못했습니다.', 'lab.yaml에 succeeds로 목표를 씁니다.'],
      en: ['the commands have no effect that could be checked', 'write a goal with succeeds in lab.yaml'],
    }),
};

/** What an inferred description adds to the text. */
export const ASSUMED = {
  machines: (names: string) => ({
    ko: `본문에 필요하지만 이름이 없는 머신을 추가했습니다: ${names}`,
    en: `The text needs machines that it doesn't name: ${names}.`,
  }),
  addresses: (names: string) => ({
    ko: `본문에 주소가 없는 머신에는 빈 주소를 배정했습니다: ${names}`,
    en: `Free addresses were chosen for ${names}.`,
  }),
  ready: (names: string) => ({
    ko: `${names}에 pcs와 Pacemaker가 설치되어 있고, pcsd가 실행 중이며, 방화벽이 클러스터 통신을 허용합니다.`,
    en: `On ${names}, pcs and Pacemaker are installed, pcsd runs, and the firewall admits the cluster.`,
  }),
};

const PROGRESS = {
  machines: { ko: '머신을 만드는 중', en: 'Building the machines' },
  commands: { ko: '명령을 실행하는 중', en: 'Playing the commands' },
  goals: { ko: '목표를 찾는 중', en: 'Looking for goals' },
  faults: { ko: '장애를 시험하는 중', en: 'Trying faults' },
};

export interface ImportProgress {
  readonly stage: keyof typeof PROGRESS;
  readonly done: number;
  readonly of: number;
}

export const progressText = ({ stage, done, of }: ImportProgress): Translated =>
  inBoth((language) => PROGRESS[stage][language] + (of > 1 ? ` (${done + 1}/${of})` : ''));

const en = {
  failed: 'FIXME: this failed:',
};

const ko: typeof en = {
  failed: 'FIXME: 실패한 명령입니다:',
};

/** The comments that an import adds to commands. */
export const remarks: Catalog<typeof en> = { en, ko };
