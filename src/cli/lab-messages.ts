import type { Catalog } from '../text/translated';

const en = {
  answerQuestions: (command: string) => `Answer these in that file, then run: ${command}`,
  backedUp: (path: string) => `The previous version is kept as ${path}`,
  startsIn: (world: string) => `The lab starts in the world ${world}.`,
  doubtedNodes: (nodes: string) =>
    `the nodes are taken to be ${nodes}, whatever number the sentences give → for others, import your text with --nodes`,
  machines: 'The machines (to correct them, save this in a file and give that to --world):',
  assumed: 'Taken for granted by the text, and supplied:',
  isIntended: 'Are these changes to the solution graded as you intend?',
  passes: 'passes',
  fails: 'fails',
  proved: 'proved',
  notProved: 'NOT proved',
  mutants: (tried: number, of: number) => `${tried} of ${of} mutants were tried`,
  allMutants: '; --all-mutants tries all',
  detail: (english: string) => `: ${english}`,
};

const ko: typeof en = {
  answerQuestions: (command) => `그 파일에서 질문에 답한 뒤 다음을 실행합니다: ${command}`,
  backedUp: (path) => `이전 파일을 보관했습니다: ${path}`,
  startsIn: (world) => `시작 환경: ${world}`,
  doubtedNodes: (nodes) =>
    `문장에 적힌 노드 수와 관계없이 다음 머신을 노드로 보았습니다: ${nodes} → 다르면 원래 문서를 --nodes 옵션과 함께 가져옵니다.`,
  machines: '머신 구성 (고치려면 아래 내용을 파일로 저장해 --world에 지정합니다):',
  assumed: '본문이 전제하므로 미리 준비한 것:',
  isIntended: '풀이를 다음과 같이 바꾸었을 때의 채점이 의도와 맞습니까?',
  passes: '통과',
  fails: '실패',
  proved: '검증되었습니다',
  notProved: '검증에 실패했습니다',
  mutants: (tried, of) => `변형 ${of}개 가운데 ${tried}개를 검증했습니다`,
  allMutants: '. 모두 검증하려면 --all-mutants를 씁니다',
  // The prover writes the details of a passed demand only in English.
  detail: () => '',
};

export const labMessages: Catalog<typeof en> = { en, ko };
