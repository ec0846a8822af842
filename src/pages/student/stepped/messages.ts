import type { Catalog } from '../../../text/translated';

const en = {
  steps: 'Steps of the course',
  stepAt: (number: number, of: number, passed: number) => `Steps of the course: ${number}/${of}, ${passed} passed`,
  states: { passed: '✓ Passed', practised: '✓ Passed as a separate lab', begun: 'Begun', new: '' },
  kinds: { slides: 'Slides', exercise: 'Exercise' },
  partName: { slides: (step: string) => `${step} (slides)`, exercise: (step: string) => `${step} (exercise)` },
  /** Inside a sentence. */
  quotedPart: { slides: (step: string) => `“${step}” (slides)`, exercise: (step: string) => `“${step}” (exercise)` },
  editions: {
    heading: 'Lecture slides (each keeps your work)',
    names: { 2023: 'First edition', 2025: '2025 edition' },
    follows: { 2023: 'For the slides’ first edition.', 2025: 'For the slides of 2025.' },
    switchTo: { 2023: 'Switch to the first edition', 2025: 'Switch to the 2025 edition' },
  },
  parts: 'Texts of this step',
  earlier: 'These are the machines as you left them here.',
  toLatest: (part: string) => `Return to ${part}`,
  notBegun: 'This is a preview. Begin the exercise before you work on it, or that work won’t count.',
  beginExercise: 'Begin the exercise',
  backToExercise: 'Back to the exercise',
  nextStep: (step: string) => `Next step: ${step}`,
  behind: 'Behind? Catch up from here',
  skip: 'Skip',
  skipExercise: 'Skip this exercise',
  goOnShort: 'Next step',
  refusal: {
    title: (step: string) => `The exercise “${step}” can’t begin yet`,
    unfinished: 'It needs these goals of the slides. Meet them, and try again.',
    built:
      'Your machines already meet these goals, which you must reach in the exercise itself. Take that work back, and try again.',
    broken: 'These must hold throughout the exercise, and don’t hold now. Repair that, and try again.',
    down: 'What you built earlier must go on working, and these don’t work now. Start or repair them, or delete what you no longer need. Then try again.',
    outdated: 'This was checked before your latest commands. Try again.',
    catchUp: 'Or begin it at its checkpoint',
  },
  goOn: {
    title: (part: string) => `Go on to ${part}?`,
    running: 'Going on ends what is still running. Text that an editor hasn’t saved is lost.',
    replaces:
      'You have begun it before. Going on replaces the machines there with these. Undo there brings them back, and what you have passed stays passed.',
    open: 'Open it as I left it',
    replace: 'Replace and go on',
    confirm: 'Go on',
  },
  catchUp: {
    title: (part: string) => `Catch up at ${part}?`,
    upToDate: 'You aren’t behind, so you can go on with your own machines. If you catch up instead:',
    checkpoint:
      'You get the checkpoint’s machines, on which everything before this point has been done. Exercises that you skip earn nothing.',
    where: 'Begin with',
    kept: (name: string) => `Your present machines are kept in the Sandbox, as the cluster “${name}”.`,
    unchanged: 'You haven’t changed the present machines, so no copy of them is kept.',
    replaces: 'The checkpoint replaces the machines that you have there. Undo brings them back.',
    copyName: (step: string) => `My machines before catching up at ‘${step}’`,
    keepMachines: 'Go on with my machines',
    confirm: 'Catch up',
  },
};

const ko: typeof en = {
  steps: '과정의 단계',
  stepAt: (number, of, passed) => `과정의 단계: ${number}/${of}, ${passed}개 통과`,
  states: { passed: '✓ 통과', practised: '✓ 개별 실습으로 통과', begun: '시작함', new: '' },
  kinds: { slides: '슬라이드', exercise: '연습문제' },
  partName: { slides: (step) => `${step} 슬라이드`, exercise: (step) => `${step} 연습문제` },
  quotedPart: { slides: (step) => `“${step}” 슬라이드`, exercise: (step) => `“${step}” 연습문제` },
  editions: {
    heading: '강의 슬라이드(작업은 판마다 보관)',
    names: { 2023: '초판', 2025: '2025년판' },
    follows: { 2023: '초판 슬라이드를 따릅니다.', 2025: '2025년판 슬라이드를 따릅니다.' },
    switchTo: { 2023: '초판으로 바꾸기', 2025: '2025년판으로 바꾸기' },
  },
  parts: '이 단계의 설명',
  earlier: '이곳을 떠날 때의 상태 그대로인 머신입니다.',
  toLatest: (part) => `돌아가기: ${part}`,
  notBegun: '미리 보기입니다. 연습문제를 시작한 뒤에 한 작업만 인정됩니다.',
  beginExercise: '연습문제 시작',
  backToExercise: '연습문제로 돌아가기',
  nextStep: (step) => `다음 단계: ${step}`,
  behind: '뒤처졌다면 여기부터 따라잡기',
  skip: '건너뛰기',
  skipExercise: '이 연습문제 건너뛰기',
  goOnShort: '다음 단계',
  refusal: {
    title: (step) => `“${step}” 연습문제를 아직 시작할 수 없습니다`,
    unfinished: '슬라이드의 다음 목표가 필요합니다. 목표를 달성한 뒤 다시 시도하십시오.',
    built:
      '다음 목표는 연습문제에서 직접 달성해야 하는데 이미 충족되어 있습니다. 해당 작업을 되돌린 뒤 다시 시도하십시오.',
    broken: '다음 조건은 연습문제 내내 지켜져야 하는데 지금은 그렇지 않습니다. 복구한 뒤 다시 시도하십시오.',
    down: '앞에서 만든 서비스는 계속 동작해야 하는데 다음 항목이 지금 동작하지 않습니다. 시작하거나 복구하고, 더 필요 없는 것은 삭제한 뒤 다시 시도하십시오.',
    outdated: '최근 명령을 실행하기 전에 확인한 내용입니다. 다시 시도하면 새로 확인합니다.',
    catchUp: '또는 체크포인트에서 시작하기',
  },
  goOn: {
    title: (part) => `${part}로 넘어가시겠습니까?`,
    running: '넘어가면 실행 중인 다음 작업이 종료됩니다. 편집기에서 저장하지 않은 내용은 사라집니다.',
    replaces:
      '전에 시작한 적이 있습니다. 넘어가면 그곳의 머신이 지금의 머신으로 바뀝니다. 그곳에서 실행 취소로 되돌릴 수 있고, 통과한 기록은 그대로 남습니다.',
    open: '하던 상태로 열기',
    replace: '바꾸고 넘어가기',
    confirm: '넘어가기',
  },
  catchUp: {
    title: (part) => `${part}부터 따라잡으시겠습니까?`,
    upToDate: '뒤처지지 않았으므로 내 머신으로 계속할 수 있습니다. 그래도 따라잡기를 고르면 다음과 같이 됩니다.',
    checkpoint: '이 지점 앞의 작업이 모두 끝난 체크포인트의 머신을 받습니다. 건너뛴 연습문제의 점수는 받지 못합니다.',
    where: '시작할 곳',
    kept: (name) => `지금의 머신은 샌드박스에 “${name}” 클러스터로 보관됩니다.`,
    unchanged: '지금의 머신은 바꾼 것이 없으므로 사본을 보관하지 않습니다.',
    replaces: '그곳에서 작업하던 머신은 체크포인트로 바뀝니다. 실행 취소로 되돌릴 수 있습니다.',
    copyName: (step) => `‘${step}’ 따라잡기 전의 내 머신`,
    keepMachines: '내 머신으로 넘어가기',
    confirm: '따라잡기',
  },
};

export const steppedMessages: Catalog<typeof en> = { en, ko };
