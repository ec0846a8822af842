import type { Catalog } from '../../../text/translated';

const en = {
  paste: 'Paste an exercise',
  choiceNote: 'Your Markdown or a terminal transcript becomes a graded lab.',
  pasteNote:
    'Paste Markdown, or what a terminal showed. Its steps run on simulated machines. You then see how each was read, and can correct it. Nothing is uploaded.',
  editNote:
    'Your corrections are part of this text: in its front matter, on its code blocks and in its comments. A new code block is read like a pasted one.',
  text: 'The exercise',
  import: 'Import',
  apply: 'Apply',
  unapplied: 'A change here isn’t applied yet. Finish it or take it back first.',
  saveText: 'Save as Markdown',

  machines: 'Machines, addresses and disks',
  machinesNote:
    'These were guessed from your text. Correct any that differ. Renaming one doesn’t change your words or commands.',
  nodesQuestion: 'Which machines are the nodes?',
  doubted: (names: string) =>
    `The import may have missed a node, or made up a name: ${names}. A step on all nodes, and its goal, will be for each one that you list.`,
  confirmMachines: 'Confirm the machines',
  startsIn: (world: string) => `The lab starts in the course’s world ${world}. Applying this table replaces it.`,
  setUp: 'Set it up',
  setup: 'Setup before the first step',
  setupScript: (machine: string) => `Its commands, each after a prompt, as in \`${machine}# mkdir /data\``,
  inferAgain: 'Infer from the text again',

  meantToFail: (name: string) => `This is meant not to work: ${name}`,
  builtDifferently:
    'The lab is as you left it. This release would build it differently, and does so at your next change, which may give it other goals and a new revision.',
  buildAgain: 'Build it again now',

  goals: 'Goals',
  goalsQuestion: 'Must every student achieve these?',
  goal: 'Goal:',
  promise: 'Promise:',
  reword: 'Reword',
  accepted: (number: number) => `Solution ${number}, which should pass`,

  whichCommands: 'Your commands are the solution',
  backToPlan: 'Back to the plan',
  terminalBefore: (step: number) => `Terminal just before step ${step}`,
  openingTerminal: 'Copying the machines…',

  asTasks: 'Hide the commands from students, as tasks',
  obstacles: {
    names: 'In Choose a cluster, answer the question about the machines',
    setup: 'In Set it up, correct the command that fails',
    plan: 'In Build it, confirm the plan',
    failure: 'In Build it, correct the step that fails, or set it to Show only or Must fail',
    busy: 'The lab is still being built',
    stopped: 'The lab hasn’t been built. Correct any error, and run the steps again',
  },
  broken: 'In Choose the test, see what doesn’t work after your commands',
};

const ko: typeof en = {
  paste: '실습 문서 붙여 넣기',
  choiceNote: '가지고 있는 Markdown 문서나 터미널 기록을 채점되는 실습으로 만듭니다.',
  pasteNote:
    'Markdown 문서나 터미널 기록을 붙여 넣으십시오. 각 단계를 시뮬레이션된 머신에서 실행한 뒤, 어떻게 해석했는지 보고 고칠 수 있습니다. 업로드되는 것은 없습니다.',
  editNote:
    '수정한 내용은 이 문서의 머리말(front matter), 코드 블록, 주석에 들어 있습니다. 새로 쓴 코드 블록은 붙여 넣을 때와 같은 방식으로 해석합니다.',
  text: '실습 문서',
  import: '가져오기',
  apply: '적용',
  unapplied: '아직 적용하지 않은 변경이 있습니다. 먼저 변경을 마치거나 취소하십시오.',
  saveText: 'Markdown으로 저장',

  machines: '머신, 주소, 디스크',
  machinesNote: '문서에서 추측한 내용입니다. 다른 부분이 있으면 고치십시오. 이름을 바꿔도 문장과 명령은 그대로입니다.',
  nodesQuestion: '어떤 머신이 노드입니까?',
  doubted: (names) =>
    `빠진 노드나 임의로 붙인 이름이 있을 수 있습니다: ${names}. 모든 노드에서 하는 단계와 그 목표는 여기에 적은 노드 전체에 적용됩니다.`,
  confirmMachines: '머신 확정',
  startsIn: (world) => `실습은 과정의 ${world} 환경에서 시작합니다. 이 표를 적용하면 표의 머신으로 바뀝니다.`,
  setUp: '사전 준비',
  setup: '첫 단계 전의 사전 준비',
  setupScript: (machine) => `사전 준비 명령. 각 명령 앞에 프롬프트를 씁니다. 예: \`${machine}# mkdir /data\``,
  inferAgain: '문서에서 다시 추론',

  meantToFail: (name) => `동작하지 않는 것이 의도입니다: ${name}`,
  builtDifferently:
    '실습은 마지막으로 저장한 그대로입니다. 이 버전은 실습을 다르게 만들기 때문에, 다음에 내용을 고치면 목표와 리비전이 달라질 수 있습니다.',
  buildAgain: '지금 다시 만들기',

  goals: '목표',
  goalsQuestion: '모든 학생이 달성해야 하는 내용입니까?',
  goal: '목표:',
  promise: '보장 조건:',
  reword: '문구 수정',
  accepted: (number) => `통과해야 하는 풀이 ${number}`,

  whichCommands: '문서의 명령이 풀이가 됩니다',
  backToPlan: '실행 계획으로',
  terminalBefore: (step) => `${step}단계 직전의 터미널`,
  openingTerminal: '머신을 복사하는 중입니다…',

  asTasks: '명령을 학생에게 숨기고 과제로 내기',
  obstacles: {
    names: '클러스터 선택 단계에서 머신에 대한 질문에 답하십시오',
    setup: '사전 준비 단계에서 실패하는 명령을 고치십시오',
    plan: '구축하기 단계에서 실행 계획을 확정하십시오',
    failure: '구축하기 단계에서 실패하는 명령을 고치거나 “표시만” 또는 “실패해야 함”을 선택하십시오',
    busy: '아직 실습을 만드는 중입니다',
    stopped: '실습이 만들어지지 않았습니다. 오류가 있으면 고친 뒤 다시 실행하십시오',
  },
  broken: '명령을 실행한 뒤에 동작하지 않는 것을 테스트 선택 단계에서 확인하십시오',
};

export const exerciseMessages: Catalog<typeof en> = { en, ko };
