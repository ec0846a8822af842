import type { Catalog } from '../../text/translated';

const en = {
  name: 'Quorate Studio',
  panels: {
    files: 'Files',
    problems: 'Problems',
    proof: 'Proof',
    preview: 'Preview',
    tester: 'Goals and hints',
    proposals: 'Proposals',
    topology: 'Topology',
    faults: 'Faults',
    world: 'World',
  },

  newOrOpen: 'New or open',
  newLab: 'New lab',
  hiddenBlocks: (hidden: number, of: number) => `Tasks: ${hidden} of ${of} command blocks are hidden from students`,
  blank: 'An empty lab',
  blankNote: 'Write lab.yaml and the solution yourself.',
  templates: 'Start from a template',
  builtIn: 'Copy a built-in lab',
  import: 'Import files or a link',
  importNote: 'Import a lab, an exercise or a Killercoda scenario. You can also drop it on this page.',
  folder: 'A folder…',
  zip: 'A zip or text file…',
  labLink: 'A lab’s link',
  open: 'Open',
  noLab:
    'No lab.yaml or Killercoda index.json was found. Choose the folder of one lab or scenario, or the file of one exercise.',
  converted:
    'The scenario now runs on node1, a simulated CentOS machine. Finish these remaining tasks, which are also noted in lab.yaml, and then prove the lab:',

  drafts: 'Drafts',
  noSuchDraft: 'That draft isn’t in this browser. To share a lab, save it as a link or a zip.',
  kept: 'Draft saved in this browser',
  notKept: 'This browser can’t store drafts. Save a zip file.',
  leaveUnsaved: 'This draft couldn’t be saved in the browser. Leave anyway?',
  editConflict: 'Another tab has changed this draft. Both versions are kept, and you are now editing a copy.',

  save: 'Save as',
  asFolder: 'Folder',
  asZip: 'Zip with solutions',
  asStudentZip: 'Zip for students',
  asLink: 'Link',
  notHere: 'needs Chromium and https',
  savedIn: (folder: string) => `Saved in the folder ${folder}.`,
  replace: (names: string) => `A different version of ${names} already exists. Replace it?`,
  link: 'Link for students',
  studentEdition: 'Student edition, without solutions',
  linkHoldsEdition:
    'The link contains the lab without its solution files, so keep your draft or its zip. Students see any commands in its text. Nothing is uploaded.',
  isStudentEdition: 'This is a student edition, which can’t be edited. Open the instructor’s full lab.',
  linkHolds: 'The link contains the whole lab, including its solution. Nothing is uploaded.',
  linkSecretExam:
    'This exam has no link or zip for students, because its files contain the secret that draws its papers. Students can take it only on a class server.',
  linkUnreadable:
    'The solutions can’t be left out while the lab has problems. Correct them, or clear the box for a link with the solutions.',
  linkProblems: 'The lab has problems: students may not be able to open or solve it.',
  linkUnproved: 'The current version of the lab hasn’t been proved.',
  linkLong: (length: number) =>
    `The link has ${length} characters, so email and chat apps may truncate it. A web page or your LMS keeps it whole.`,
  wayOut: 'Ctrl+F6 leaves the terminal.',
  linkLocal: 'This address only works on this computer. Replace the part before # with the address that students use.',
  forClass: 'Class page',
  asStudent: 'Open as a student',

  loading: 'Loading the editor…',
  editor: (file: string) => `${file}. After Ctrl+M, Tab leaves the editor.`,
  moreOfFiles: 'Add, rename or delete files',
  newFile: 'New file',
  attach: 'Add images or other files…',
  rename: 'Rename',
  remove: 'Delete',
  removeFor: (name: string) => `Delete “${name}”? That can’t be undone.`,
  fileName: 'File name',
  fileKinds:
    'before.sh runs before the lab begins. Each solution-NAME.sh must pass, and each wrong/NAME.sh must fail. challenge.ko.md and challenge.en.md give the task without commands.',
  nameTaken: 'That name is taken.',
  nameBad: 'Use letters, digits, dots and dashes. Separate folders with /.',
  binary: 'This file isn’t text. It is saved with the lab as it is.',
  noText: (file: string) => `What you write in ${file} is shown here.`,

  firstSteps: 'Write the commands of your solution in solution.sh. Then Propose goals, and Prove.',
  reviewing: 'Checking…',
  noProblems: 'No problems found. Press Prove to test the grading.',
  prove: 'Prove',
  cancel: 'Cancel',
  noProof:
    'Prove runs the solution, leaves out each of its steps in turn, mutates it, follows the hints and runs the exam.',
  proof: {
    running: () => 'Proving…',
    cancelled: () => 'Cancelled: not proved.',
    holds: (all: number) => `Proved: all ${all} checks passed.`,
    fails: (all: number, failed: number) => `Not proved: ${failed} of ${all} checks failed.`,
  },
  proofOutdated: 'The lab has changed since this proof.',
  mutants: (tried: number, of: number) => `Mutants tried: ${tried} of ${of}.`,
  allMutants: 'Try all mutants',
  attempts: {
    question: 'Are these changes to the solution graded as you intend?',
    passes: 'Passes',
    fails: 'Fails',
    shouldFail: 'It should fail',
    shouldPass: 'It should pass',
    saved: (file: string) => `Saved as ${file}. Change the goals, then prove again.`,
  },
  proofWarnings: 'Warnings. They do not fail the proof.',
  demand: 'Check',
  noticedBy: 'Detected by',
  nobody: 'no goal',
  holds: 'passed',
  fails: 'failed',

  restart: 'Start over',
  play: (script: string) => `Play ${script} from the start`,
  moreOfWorld: 'More actions',
  tasks: {
    starting: 'Building the start world…',
    playing: 'Playing the script…',
    proposing: 'Trying the solution, and leaving out each step…',
  },
  startChanged: 'The lab’s start state has changed.',

  propose: 'Propose goals',
  noProposals: 'Write solution.sh, then press Propose goals.',
  nothingChanged: 'solution.sh has no further effect to propose. To check anything else, write a goal with succeeds.',
  addGoals: (count: number) => `Add ${count} to lab.yaml`,
  tolerated: (seen: string) => `The solution leaves these weaknesses, so students may too: ${seen}`,
  unnoticed: (line: number, machine: string) =>
    `No goal needs line ${line} of solution.sh (${machine}). Write a goal for it, or delete the line.`,
  unchecked: (line: number, values: string) =>
    `Line ${line} of solution.sh: no proposed goal checks this directly: ${values}`,
  untested: {
    'no-promise': (line: number) =>
      `The fault in line ${line} of solution.sh is not tested, because no promise covers it in this lab. Write a trial for it under exam in lab.yaml.`,
    'not-kept': (line: number) =>
      `The fault in line ${line} of solution.sh is not tested, because the solution or a right attempt fails the test with it.`,
  },
  fixYamlFirst: 'Fix the problems in lab.yaml before adding goals.',
  expression: 'Try an expression',
  noGoals: 'Goals are tested here once lab.yaml is valid and defines at least one.',
  givenNow: 'currently shown',
};

export type StudioMessages = typeof en;

const ko: StudioMessages = {
  name: 'Quorate 스튜디오',
  panels: {
    files: '파일',
    problems: '문제',
    proof: '검증 결과',
    preview: '미리 보기',
    tester: '목표와 힌트',
    proposals: '제안',
    topology: '구성도',
    faults: '장애',
    world: '실습 환경',
  },

  newOrOpen: '새로 만들기·열기',
  newLab: '새 실습',
  hiddenBlocks: (hidden, of) => `과제: 명령 블록 ${of}개 중 ${hidden}개를 학생에게 숨깁니다`,
  blank: '빈 실습',
  blankNote: 'lab.yaml과 풀이를 직접 작성합니다.',
  templates: '템플릿으로 시작하기',
  builtIn: '내장 실습 복사하기',
  import: '파일이나 링크 가져오기',
  importNote: '실습, 실습 문서 또는 Killercoda 시나리오를 가져옵니다. 이 페이지에 끌어다 놓아도 됩니다.',
  folder: '폴더…',
  zip: 'zip 또는 텍스트 파일…',
  labLink: '실습 링크',
  open: '열기',
  noLab:
    'lab.yaml도 Killercoda의 index.json도 없습니다. 실습이나 시나리오 하나의 폴더, 또는 실습 문서 파일 하나를 선택하십시오.',
  converted:
    '시나리오를 시뮬레이션된 CentOS 머신 node1에서 실행하도록 옮겼습니다. 남은 작업은 lab.yaml에도 적어 두었습니다. 마친 뒤 검증하십시오.',

  drafts: '초안',
  noSuchDraft: '이 브라우저에는 그 초안이 없습니다. 실습을 전달하려면 링크나 zip으로 저장하십시오.',
  kept: '초안은 이 브라우저에 보관됩니다',
  notKept: '초안을 보관할 수 없습니다. zip으로 저장하십시오',
  leaveUnsaved: '이 초안을 브라우저에 보관하지 못했습니다. 그래도 나가시겠습니까?',
  editConflict: '다른 탭에서 이 초안을 바꿨습니다. 둘 다 보관하며, 지금부터는 사본에 작성합니다.',

  save: '저장',
  asFolder: '폴더',
  asZip: '풀이 포함 zip',
  asStudentZip: '학생용 zip',
  asLink: '링크',
  notHere: 'Chromium과 https 필요',
  savedIn: (folder) => `${folder} 폴더에 저장했습니다.`,
  replace: (names) => `내용이 다른 ${names} 파일이 이미 있습니다. 바꾸시겠습니까?`,
  link: '학생용 링크',
  studentEdition: '풀이를 뺀 학생용 사본',
  linkHoldsEdition:
    '링크에는 풀이 파일이 들어 있지 않으므로 초안이나 zip을 보관하십시오. 본문에 있는 명령은 학생에게 보입니다. 업로드되는 것은 없습니다.',
  isStudentEdition: '학생용 사본은 편집할 수 없습니다. 강사용 원본 실습을 여십시오.',
  linkHolds: '링크에는 풀이를 포함한 실습 전체가 들어 있습니다. 업로드되는 것은 없습니다.',
  linkSecretExam:
    '이 시험의 파일에는 시험지를 뽑는 비밀 값이 들어 있어 링크나 학생용 zip을 만들 수 없습니다. 학생은 수업 서버에서만 응시할 수 있습니다.',
  linkUnreadable:
    '실습에 문제가 있으면 풀이를 뺄 수 없습니다. 문제를 고치거나, 풀이가 든 링크가 필요하면 선택을 해제하십시오.',
  linkProblems: '실습에 문제가 있어 학생이 열거나 풀지 못할 수 있습니다.',
  linkUnproved: '지금 내용은 아직 검증되지 않았습니다.',
  linkLong: (length) =>
    `링크가 ${length}자여서 메일이나 메신저에서 잘릴 수 있습니다. 웹 페이지나 LMS에 게시하면 안전합니다.`,
  wayOut: 'Ctrl+F6을 누르면 터미널에서 나갑니다.',
  linkLocal: '이 주소는 이 컴퓨터에서만 열립니다. # 앞을 학생이 쓰는 주소로 바꾸십시오.',
  forClass: '수업 페이지',
  asStudent: '학생 화면으로 열기',

  loading: '편집기를 불러오는 중입니다…',
  editor: (file) => `${file}. Ctrl+M을 누르면 Tab으로 편집기를 벗어납니다.`,
  moreOfFiles: '파일 추가, 이름 바꾸기, 삭제',
  newFile: '새 파일',
  attach: '이미지나 다른 파일 추가…',
  rename: '이름 바꾸기',
  remove: '삭제',
  removeFor: (name) => `“${name}” 항목을 삭제하시겠습니까? 되돌릴 수 없습니다.`,
  fileName: '파일 이름',
  fileKinds:
    'before.sh는 실습 시작 전에 실행됩니다. solution-이름.sh는 통과해야 하고, wrong/이름.sh는 실패해야 합니다. challenge.ko.md와 challenge.en.md에는 명령 없이 과제만 씁니다.',
  nameTaken: '이미 있는 이름입니다.',
  nameBad: '글자, 숫자, 점, 하이픈만 쓸 수 있습니다. 폴더는 /로 구분하십시오.',
  binary: '텍스트 파일이 아닙니다. 실습과 함께 그대로 저장됩니다.',
  noText: (file) => `${file}에 쓰는 내용이 여기에 표시됩니다.`,

  firstSteps: 'solution.sh에 풀이 명령을 작성하십시오. 그다음 목표 제안과 검증을 차례로 누르십시오.',
  reviewing: '확인하는 중입니다…',
  noProblems: '발견된 문제가 없습니다. 채점이 맞는지는 검증으로 확인합니다.',
  prove: '검증',
  cancel: '취소',
  noProof: '검증을 누르면 풀이를 실행하고, 단계를 하나씩 빼거나 바꾸어 보고, 힌트를 따라가고, 시험을 치릅니다.',
  proof: {
    running: () => '검증하는 중입니다…',
    cancelled: () => '취소되어 검증되지 않았습니다.',
    holds: (all) => `검증되었습니다. 조건 ${all}개를 모두 만족합니다.`,
    fails: (all, failed) => `조건 ${all}개 중 ${failed}개를 만족하지 않습니다.`,
  },
  proofOutdated: '그 뒤로 실습이 바뀌었습니다.',
  mutants: (tried, of) => `변형 ${of}개 가운데 ${tried}개를 검증했습니다.`,
  allMutants: '모든 변형 검증',
  attempts: {
    question: '풀이를 다음과 같이 바꾸었을 때의 채점이 의도와 맞습니까?',
    passes: '통과',
    fails: '실패',
    shouldFail: '실패해야 합니다',
    shouldPass: '통과해야 합니다',
    saved: (file) => `${file} 파일로 저장했습니다. 목표를 고친 뒤 다시 검증하십시오.`,
  },
  proofWarnings: '다음은 경고이며, 검증 결과에는 영향을 주지 않습니다.',
  demand: '조건',
  noticedBy: '감지한 목표',
  nobody: '없음',
  holds: '통과',
  fails: '실패',

  restart: '처음부터',
  play: (script) => `처음부터 ${script} 실행`,
  moreOfWorld: '실습 환경 메뉴',
  tasks: {
    starting: '시작 환경을 만드는 중입니다…',
    playing: '스크립트를 실행하는 중입니다…',
    proposing: '풀이를 실행하고 단계를 하나씩 빼 보는 중입니다…',
  },
  startChanged: '실습의 시작 상태가 바뀌었습니다.',

  propose: '목표 제안',
  noProposals: 'solution.sh를 작성한 뒤 목표 제안을 누르십시오.',
  nothingChanged:
    'solution.sh에서 새로 제안할 결과를 찾지 못했습니다. succeeds를 쓰면 명령으로 볼 수 있는 것은 무엇이든 확인할 수 있습니다.',
  addGoals: (count) => `lab.yaml에 ${count}개 추가`,
  tolerated: (seen) => `풀이가 다음 약점을 남기므로 학생에게도 허용합니다: ${seen}`,
  unnoticed: (line, machine) =>
    `solution.sh의 ${line}번째 줄(${machine})은 어떤 목표에도 필요하지 않습니다. 목표를 추가하거나 줄을 지우십시오.`,
  unchecked: (line, values) => `solution.sh의 ${line}번째 줄에서 제안된 목표가 직접 확인하지 않는 내용: ${values}`,
  untested: {
    'no-promise': (line) =>
      `solution.sh ${line}번째 줄의 장애는 이 실습에서 보장 조건으로 표현할 수 없어서 테스트하지 않습니다. lab.yaml의 exam에 직접 작성하십시오.`,
    'not-kept': (line) =>
      `solution.sh ${line}번째 줄의 장애는 풀이나 올바른 시도가 그 테스트를 통과하지 못해서 테스트하지 않습니다.`,
  },
  fixYamlFirst: '지금의 lab.yaml에는 목표를 추가할 수 없습니다. 먼저 문제를 해결하십시오.',
  expression: '표현식 테스트',
  noGoals: 'lab.yaml에 목표가 있고 문제가 없으면 여기에서 목표를 시험합니다.',
  givenNow: '현재 표시 중',
};

export const studioMessages: Catalog<typeof en> = { en, ko };
