import type { Catalog } from '../../messages/catalog';

/** What an author has left to do after a Killercoda import. */

/** Common in scenarios, which run on Ubuntu or Kubernetes, and absent from a simulated CentOS machine. */
const FOREIGN =
  /(^|[;&|(]|\b(?:then|do|else) )([ \t]*)((?:sudo +(?:-\w+ +)*)?(?:\w+=\S* +)*)(apt|apt-get|apt-key|add-apt-repository|dpkg|snap|docker|docker-compose|podman|kubectl|kubeadm|helm)(?=\s|$)/gm;

export const foreignCommandsIn = (script: string): string[] => [
  ...new Set([...script.matchAll(FOREIGN)].map((match) => match[4] as string)),
];

/** Makes those commands arguments of `:`. Unlike a comment, that leaves continued lines and `if` blocks intact. */
export const withoutForeignCommands = (script: string): string => script.replace(FOREIGN, '$1$2: $3$4');

const en = {
  noGoal: 'No step has a verify script. Replace the placeholder goal in lab.yaml, by hand or with Record and Propose.',
  unchecked: (steps: string) => `These steps have no verify script, and so no goal: ${steps}.`,
  noSolution: 'No command is marked {{exec}}. Write or record solution.sh.',
  disabled: (commands: string) =>
    `before.sh: these commands don't exist on the machine and were disabled with ":": ${commands}. Install packages with dnf.`,
  foreign: (file: string, commands: string) =>
    `${file}: replace these commands, which don't exist on the machine: ${commands}.`,
  early:
    'The background and foreground scripts of all steps now run before the lab begins. Check that later steps still work.',
  noAssets: (pattern: string) => `No file in assets/ matches ${pattern}.`,
  translate: 'ko.md and en.md have the same text. Translate one of them.',
};

const ko: typeof en = {
  noGoal:
    'verify 스크립트가 있는 단계가 없습니다. lab.yaml의 임시 목표를 직접 고치거나 녹화와 목표 제안으로 바꾸십시오.',
  unchecked: (steps) => `다음 단계는 verify 스크립트가 없어 목표가 없습니다: ${steps}`,
  noSolution: '{{exec}} 표시가 있는 명령이 없습니다. solution.sh를 작성하거나 녹화하십시오.',
  disabled: (commands) =>
    `before.sh: 머신에 없는 다음 명령을 ":"로 비활성화했습니다: ${commands}. 패키지는 dnf로 설치하십시오.`,
  foreign: (file, commands) => `${file}: 머신에 없는 다음 명령을 바꾸십시오: ${commands}`,
  early:
    '모든 단계의 background, foreground 스크립트가 실습 시작 전에 실행됩니다. 뒤 단계가 그대로 동작하는지 확인하십시오.',
  noAssets: (pattern) => `assets/에 다음 패턴과 맞는 파일이 없습니다: ${pattern}`,
  translate: 'ko.md와 en.md의 내용이 같습니다. 한쪽을 번역하십시오.',
};

export const taskMessages: Catalog<typeof en> = { en, ko };

const MARK = '# TODO: ';

/** The tasks stay at the top of `lab.yaml` after the notice is closed. */
export const asComments = (tasks: readonly string[]): string =>
  tasks.map((task) => `${MARK}${task.replace(/\s+/g, ' ')}\n`).join('');

export const tasksIn = (yaml: string): string[] =>
  yaml.split('\n').flatMap((line) => (line.startsWith(MARK) ? line.slice(MARK.length) : []));
