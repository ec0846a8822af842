import type { Catalog } from '../../text/translated';

const en = {
  title: (lab: string) => `Runbook: ${lab}`,
  start: 'Your own commands, in order, each after the prompt of its machine. They begin where the lab began.',
  adapt:
    "Names, addresses, disks and passwords are the lab's. Real machines need their own, and may need steps that the lab doesn't check.",
  headings: "The headings are a guess, by likeness to the lab's commands. The order is yours.",
  passes: "Played on the lab's start in the simulator, these lines and your answers pass the lab.",
  fails: "Played on the lab's start in the simulator, these lines alone do not pass the lab.",
  survives: (disasters: readonly string[]) =>
    `Played on the lab's start in the simulator, these lines survive the following faults, but not the next: ${disasters.join('; ')}`,
  missing: (goal: string) => `Not reached: ${goal}`,
  keys: (typed: string) => `The next command asks for input. You typed: ${typed}`,
  hasExperiments:
    'CAUTION: The lab provoked failures to teach you. Those lines are marked EXPERIMENT. The steps after them may repair damage that your machines do not have.',
  experiment: 'EXPERIMENT: Do not run this on machines that are in service.',
  caution: (text: string) => `CAUTION: ${text}`,
  otherChange: (changes: string) =>
    `OTHER CHANGE, not in the lab's text or solution. Check that you need it. ${changes}`,
  untaughtChange: (changes: string) =>
    `OTHER CHANGE, not among the commands of the lab's text. Check that you need it. ${changes}`,
  reversed: 'A later line reverses the next one. Leave both out only if it was a mistake.',
  status: (status: number) => `In the lab, the next line ended with status ${status}.`,
  wait: 'Wait until the machines and the cluster have settled. You waited for this many seconds.',
  fault: 'Make or clear this fault by hand.',
};

const ko: typeof en = {
  title: (lab) => `작업 절차서: ${lab}`,
  start: '직접 실행한 명령을 머신의 프롬프트와 함께 순서대로 적었습니다. 실습의 처음 상태에서 시작합니다.',
  adapt:
    '이름, 주소, 디스크, 암호는 실습의 값입니다. 실제 서버에서는 값을 바꿔야 하고, 실습이 검사하지 않는 작업이 더 필요할 수 있습니다.',
  headings: '제목은 실습의 명령과 비슷한 정도로 추정해 붙였습니다. 순서는 실행한 그대로입니다.',
  passes: '시뮬레이터에서 질문의 답과 함께 처음부터 다시 실행하여 실습을 통과하는 것을 확인했습니다.',
  fails: '시뮬레이터에서 처음부터 다시 실행해 보니 이 명령만으로는 실습을 통과하지 못했습니다.',
  survives: (disasters) =>
    `시뮬레이터에서 처음부터 다시 실행해 보니 다음 장애까지 견디고, 그다음 장애는 견디지 못했습니다: ${disasters.join('; ')}`,
  missing: (goal) => `달성하지 못한 목표: ${goal}`,
  keys: (typed) => `다음 명령은 입력을 요구합니다. 입력했던 내용: ${typed}`,
  hasExperiments:
    '주의: 이 실습은 학습을 위해 일부러 장애를 일으켰으며, 그 줄에는 "실험" 표시가 있습니다. 뒤따르는 단계는 실험으로 생긴 손상을 복구하는 작업일 수 있습니다.',
  experiment: '실험: 서비스 중인 머신에서는 실행하지 마십시오.',
  caution: (text) => `주의: ${text}`,
  otherChange: (changes) => `그 밖의 변경: 실습 본문과 모범 답안에 없습니다. 필요한지 확인하십시오. ${changes}`,
  untaughtChange: (changes) => `그 밖의 변경: 실습 본문의 명령에 없습니다. 필요한지 확인하십시오. ${changes}`,
  reversed: '다음 줄은 뒤에서 되돌립니다. 실수였을 때만 두 줄을 모두 빼십시오.',
  status: (status) => `실습에서 다음 줄의 종료 상태: ${status}`,
  wait: '머신과 클러스터가 안정될 때까지 기다립니다. 실습에서는 아래 시간(초)만큼 기다렸습니다.',
  fault: '이 장애는 직접 일으키거나 복구합니다.',
};

export type Messages = typeof en;

export const messages: Catalog<typeof en> = { en, ko };
