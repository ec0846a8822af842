import { entryOf } from '../../kernel/records';
import type { Mistake } from '../../text/mistake';
import { say } from '../../text/mistake';
import { nearest } from '../../text/nearest';
import type { Translated } from '../../text/translated';

/** The messages for mistakes in a lab's files, each with a remedy, in Korean and English. */

/** Prefixes a mistake with the field that contains it. */
export const within = (field: string, { message, cure }: Mistake): Mistake =>
  field === ''
    ? { message, cure }
    : say({ ko: [`${field}: ${message.ko}`, cure.ko], en: [`${field}: ${message.en}`, cure.en] });

const THINGS = {
  machine: '머신',
  network: '네트워크',
  goal: '목표',
  topic: '주제',
  field: '필드',
  value: '값',
  fact: '항목',
  function: '함수',
  lab: '실습',
  'start world': '시작 월드',
  variable: '변수',
  file: '파일',
  picture: '그림',
} as const;

/** An unknown name, with a suggestion. */
export function unknown(
  thing: keyof typeof THINGS,
  name: string,
  known: readonly string[],
  meant = nearest(name, known),
): Mistake {
  const [ko, en] = [`없는 ${THINGS[thing]}입니다: ${name}`, `there is no ${thing} ${name}`];
  if (meant !== undefined) return say({ ko: [ko, `이렇게 고칩니다: ${meant}`], en: [en, `write ${meant}`] });
  if (known.length === 0)
    return say({ ko: [ko, '실습에 추가하거나 이 부분을 지웁니다.'], en: [en, 'add it to the lab, or take this out'] });
  return say({ ko: [ko, `다음 중에서 고릅니다: ${known.join(', ')}`], en: [en, `take one of: ${known.join(', ')}`] });
}

export const FILES = {
  missing: () =>
    say({
      ko: ['파일이 없습니다.', '실습 폴더에 이 이름으로 파일을 만듭니다.'],
      en: ['the file is missing', "put a file of this name into the lab's folder"],
    }),
  misnamed: (name: string) =>
    say({ ko: ['파일이 없습니다.', `${name} 파일의 이름을 바꿉니다.`], en: ['the file is missing', `rename ${name}`] }),
  empty: () =>
    say({
      ko: ['파일이 비어 있습니다.', '내용을 씁니다. quorate lab new가 예시를 만들어 줍니다.'],
      en: ['the file is empty', 'write it; quorate lab new makes an example'],
    }),
  encoding: () =>
    say({
      ko: ['UTF-8, UTF-16, CP949 텍스트가 아닙니다.', 'UTF-8로 저장합니다.'],
      en: ['this is neither UTF-8 nor UTF-16 nor CP949 text', 'save it as UTF-8'],
    }),
  nul: () =>
    say({
      ko: ['보이지 않는 NUL 문자가 있습니다.', '이 줄을 다시 입력하고 UTF-8로 저장합니다.'],
      en: ['here is an invisible NUL character', 'type the line again, and save the file as UTF-8'],
    }),
  tooMany: (most: number) =>
    say({
      ko: [`파일이 ${most}개보다 많습니다.`, '실습 하나의 폴더만 고릅니다.'],
      en: [`there are more than ${most} files`, 'take the folder of one lab only'],
    }),
  tooLarge: (bytes: number) =>
    say({
      ko: [`${bytes / 2 ** 20} MB보다 큽니다.`, '큰 파일을 빼거나 before.sh에서 만듭니다.'],
      en: [`this is more than ${bytes / 2 ** 20} MB`, 'leave large files out, or make them in before.sh'],
    }),
  tooLong: (most: number) =>
    say({
      ko: [`${most}자보다 깁니다.`, '여러 개로 나눕니다.'],
      en: [`this is longer than ${most} characters`, 'divide it into several'],
    }),
  outside: () =>
    say({
      ko: ['경로가 실습 폴더를 벗어납니다.', '실습 폴더를 다시 압축합니다.'],
      en: ["the path leads out of the lab's folder", "zip the lab's folder again"],
    }),
  damaged: () =>
    say({
      ko: ['zip 파일이 아니거나 손상되었습니다.', '파일을 다시 받거나 암호 없이 다시 압축합니다.'],
      en: ['this is no zip file, or a damaged one', 'get the file again, or zip it again without a password'],
    }),
  ambiguousName: (path: string) =>
    say({
      ko: [
        `파일 이름의 인코딩이 한국어(CP949)인지 서유럽어(Windows-1252)인지 알 수 없습니다: ${path}`,
        '파일 이름을 바꾸어 다시 압축합니다.',
      ],
      en: [`the name ${path} may be Korean (CP949) or Western (Windows-1252)`, 'rename that file, and zip it again'],
    }),
  cutLink: () =>
    say({
      ko: ['링크가 잘렸거나 손상되었습니다.', '링크 전체를 복사하거나 zip 파일로 받습니다.'],
      en: ['the link was cut short or damaged', 'copy the whole link, or ask for the zip file'],
    }),
  elsewhere: () =>
    say({
      ko: ['다른 서버의 주소입니다.', 'zip 파일을 내려받아 이 페이지에 끌어다 놓습니다.'],
      en: ['this address is on another server', 'download the zip file and drop it on this page'],
    }),
  notFetched: (why: string) =>
    say({
      ko: [`가져오지 못했습니다 (${why}).`, '주소와 연결을 확인합니다.'],
      en: [`it couldn't be fetched (${why})`, 'check the address and the connection'],
    }),
  stray: () =>
    say({
      ko: [
        '실행되지 않는 스크립트입니다.',
        '이름을 before.sh, solution-이름.sh, wrong/이름.sh 중 하나로 바꾸거나 files/로 옮깁니다.',
      ],
      en: ['this script is never played', 'call it before.sh, solution-NAME.sh or wrong/NAME.sh, or move it to files/'],
    }),
  remotePicture: (address: string) =>
    say({
      ko: [`네트워크의 그림은 표시하지 않습니다: ${address}`, '그림을 실습 폴더에 넣고 그 경로를 씁니다.'],
      en: [`images from the network aren't shown: ${address}`, "put the image into the lab's folder and give its path"],
    }),
  notText: (name: string) =>
    say({
      ko: [`텍스트 파일만 머신에 둘 수 있습니다: ${name}`, 'machine과 to를 지우면 내려받는 파일이 됩니다.'],
      en: [`only text can be put on a machine: ${name}`, 'without machine and to it is handed out as a download'],
    }),
  nowhere: () =>
    say({
      ko: ['어느 머신에 둘지 알 수 없습니다.', 'machine을 추가합니다.'],
      en: ["it isn't said which machine gets it", 'add machine'],
    }),
  world: (why: string) =>
    say({
      ko: [`저장된 월드를 읽을 수 없습니다: ${why}`, '페이지에서 월드를 다시 내보냅니다.'],
      en: [`the saved world can't be read: ${why}`, 'export the world from the page again'],
    }),
};

export const YAML = {
  tab: () =>
    say({
      ko: ['탭으로 들여썼습니다.', '탭을 공백으로 바꿉니다.'],
      en: ['a tab is used for indentation', 'indent with spaces'],
    }),
  fence: () =>
    say({
      ko: ['Markdown의 ``` 줄이 함께 복사되었습니다.', '처음과 끝의 ``` 줄을 지웁니다.'],
      en: ["Markdown's ``` was copied with the text", 'take out the ``` lines at both ends'],
    }),
  twice: (line: string) =>
    say({
      ko: [`같은 키가 두 번 나옵니다: ${line}`, '하나를 지웁니다. 새 항목이라면 앞에 "- "를 붙입니다.'],
      en: [`the same key stands here twice: ${line}`, 'take one out; a new entry of a list begins with "- "'],
    }),
  quote: (line: string) =>
    say({
      ko: [
        `YAML이 이 값을 글로 읽지 못합니다: ${line}`,
        '": "가 들어 있거나 ! * & { [ 또는 따옴표로 시작하는 값은 전체를 따옴표로 감쌉니다.',
      ],
      en: [
        `YAML doesn't take this value for a text: ${line}`,
        'put the whole value in quotes if it holds ": " or begins with ! * & { [ or a quote',
      ],
    }),
  escape: (line: string) =>
    say({
      ko: [`큰따옴표 안의 \\는 이스케이프입니다: ${line}`, '작은따옴표를 쓰거나 \\\\로 씁니다.'],
      en: [`within double quotes \\ begins an escape: ${line}`, 'use single quotes, or write \\\\'],
    }),
  syntax: (why: string, line: string) =>
    say({
      ko: [
        `YAML 문법 오류입니다 (${why}): ${line}`,
        '이 줄과 앞뒤 줄의 들여쓰기, 콜론 뒤의 공백, 따옴표와 괄호의 짝을 확인합니다.',
      ],
      en: [
        `${why}: ${line}`,
        'check this line and its neighbours: indentation, a space behind each colon, quotes and brackets in pairs',
      ],
    }),
  endless: () =>
    say({
      ko: ['별칭(*)이나 중첩이 너무 많습니다.', '별칭 안에 별칭을 쓰지 말고 풀어서 씁니다.'],
      en: ['aliases (*) or nesting make this too large', 'write it out, without aliases within aliases'],
    }),
};

const KINDS: Readonly<Record<string, readonly [ko: string, en: string]>> = {
  string: ['따옴표로 감싼 글', 'a text in quotes'],
  number: ['단위와 따옴표가 없는 숫자', 'a number, without unit or quotes'],
  int: ['정수', 'a whole number'],
  boolean: ['true 또는 false', 'true or false'],
  array: ['목록([a, b] 또는 "- "로 시작하는 줄)', 'a list: [a, b], or lines that begin with "- "'],
};

export const FIELDS = {
  missing: (field: string, meaning: Translated) =>
    say({
      ko: [`${field} 필드가 없습니다.`, `추가합니다. ${meaning.ko}`],
      en: [`${field} is missing`, `add it. ${meaning.en}`],
    }),
  kind: (found: string, kind: string, fields: readonly string[]) => {
    const example = `{${fields.map((field) => `${field}: …`).join(', ') || 'name: …'}}`;
    const [ko, en] = entryOf(KINDS, kind) ?? [example, example];
    return say({
      ko: [`여기에 쓸 수 없는 값입니다: ${found}`, `이렇게 씁니다: ${ko}`],
      en: [`${found} can't stand here`, `write ${en}`],
    });
  },
  form: (found: string, meaning: Translated) =>
    say({ ko: [`형식에 맞지 않습니다: ${found}`, meaning.ko], en: [`${found} hasn't the right form`, meaning.en] }),
  least: (least: string) =>
    say({
      ko: ['너무 작거나 비어 있습니다.', `값이나 개수를 늘립니다 (${least}).`],
      en: ['this is too little, or empty', `give more (${least})`],
    }),
  most: (most: string) =>
    say({
      ko: ['너무 크거나 많습니다.', `값이나 개수를 줄입니다 (≤ ${most}).`],
      en: ['this is too much', `give at most ${most}`],
    }),
  oneOf: (fields: readonly string[]) =>
    say({
      ko: ['이 항목에는 다음 필드 가운데 정확히 하나가 있어야 합니다.', `하나만 씁니다: ${fields.join(', ')}`],
      en: ['this entry needs exactly one of these fields', `give either ${fields.join(' or ')}`],
    }),
  misplacedCheck: (field: string) =>
    say({
      ko: [`${field} 필드는 checks 목록 안에 있어야 합니다.`, `checks: [{${field}: …}] 형식으로 씁니다.`],
      en: [`${field} belongs in the list checks`, `write checks: [{${field}: …}]`],
    }),
  comma: (rest: string) =>
    say({
      ko: [`{ } 안의 글이 쉼표에서 끊깁니다: ${rest}`, '쉼표가 든 글은 따옴표로 감쌉니다.'],
      en: [`within { } a comma ends the text before: ${rest}`, 'put a text with a comma in quotes'],
    }),
  constant: () =>
    say({
      ko: ['모든 학생에게 같아야 하는 값입니다.', '변수는 본문이나 목표에 씁니다.'],
      en: ['this is the same for all students', 'use the variable in the text or in a goal'],
    }),
  blank: () =>
    say({
      ko: ['글이 비어 있습니다.', '학생이 읽을 글을 씁니다.'],
      en: ['the text is empty', 'write what students are to read'],
    }),
  folder: (id: string, folder: string) =>
    say({
      ko: [`id(${id})와 폴더 이름(${folder})이 다릅니다.`, '둘을 같게 합니다.'],
      en: [`id is ${id}, but the folder is ${folder}`, 'give both the same name'],
    }),
  noGoals: () =>
    say({
      ko: ['아직 목표가 없습니다.', '목표를 씁니다. 스튜디오에서는 풀이를 작성한 뒤 목표 제안을 누르면 됩니다.'],
      en: ['the lab has no goals yet', 'write one; in the studio, write a solution and press Propose goals'],
    }),
  sameId: (id: string) =>
    say({
      ko: [`같은 id가 두 번 나옵니다: ${id}`, '각각 다른 id를 붙입니다.'],
      en: [`two entries have the same id ${id}`, 'give each an id of its own'],
    }),
  pattern: (why: string) =>
    say({
      ko: [`정규 표현식이 아닙니다: ${why}`, '글자 그대로의 ( [ * + ? 앞에는 \\를 붙입니다.'],
      en: [why, 'put \\ before ( [ * + ? where they stand for themselves'],
    }),
  noQuestion: () =>
    say({
      ko: ['질문이 아닌 목표에 choices가 있습니다.', 'answer 검사를 추가하거나 choices를 지웁니다.'],
      en: ['there are choices, but no question', 'add a check with answer, or take choices out'],
    }),
  triesWithoutQuestion: () =>
    say({
      ko: ['질문이 아닌 목표에 tries가 있습니다.', 'answer 검사를 추가하거나 tries를 지웁니다.'],
      en: ['there are tries, but no question', 'add a check with answer, or take tries out'],
    }),
  lockedTerminal: (machine: string) =>
    say({
      ko: [
        `${machine} 터미널이 잠겨 있어 학생이 입력할 수 없습니다.`,
        '다른 머신을 쓰거나 locked에서 host를 지웁니다.',
      ],
      en: [
        `students can't type on ${machine}, whose terminal is locked`,
        'use another machine, or take host out of locked',
      ],
    }),
  otherTools: (name: string) =>
    say({
      ko: [`시작 월드의 도구 버전이 ${name}입니다.`, `lab.yaml에 tools: ${name} 항목을 씁니다.`],
      en: [`the start world has the tool set ${name}`, `write tools: ${name} in lab.yaml`],
    }),
  studentEdition: () =>
    say({
      ko: ['풀이가 없는 학생용 사본입니다.', '강사용 원본 실습을 사용합니다.'],
      en: ['this is a student edition, which has no solutions', "use the instructor's full lab"],
    }),
  hiddenQuestion: () =>
    say({
      ko: ['숨긴 질문에는 답할 수 없습니다.', 'hidden을 지웁니다.'],
      en: ["a hidden question can't be answered", 'take hidden out'],
    }),
  noneRequired: () =>
    say({
      ko: ['필수 목표가 없어서 아무것도 하지 않아도 통과합니다.', '목표 하나 이상을 level: required로 합니다.'],
      en: ['no goal is required, so doing nothing passes', 'give some goal level: required'],
    }),
  alwaysWithoutGuard: () =>
    say({
      ko: ['always는 guard에만 쓸 수 있습니다.', '목표에 guard: true를 쓰거나, holds로 바꿉니다.'],
      en: ['always belongs in a guard', 'give the goal guard: true, or write holds'],
    }),
  needsRestart: (field: string) =>
    say({
      ko: [
        `${field} 필드는 재시작한 뒤에 채점하는 실습에만 쓸 수 있습니다.`,
        'gradeAfterRestart: true를 쓰거나 이 필드를 지웁니다.',
      ],
      en: [`${field} needs grading after a restart`, 'add gradeAfterRestart: true, or take the field out'],
    }),
  noMainPart: () =>
    say({
      ko: ['모든 검사에 part가 있습니다.', '점수를 얻으려면 꼭 통과해야 하는 검사에서 part를 지웁니다.'],
      en: ['every check has a part', 'take it out of the checks without which the goal should earn nothing'],
    }),
  showsWithoutUrl: () =>
    say({
      ko: ['shows는 주소가 URL일 때만 쓸 수 있습니다.', '주소를 http://로 시작하거나 shows를 지웁니다.'],
      en: ['shows needs a URL', 'begin the address with http://, or take out shows'],
    }),
  notNetwork: (text: string) =>
    say({
      ko: [`IPv4 네트워크가 아닙니다: ${text}`, '192.168.90.0/24처럼 씁니다.'],
      en: [`${text} is not an IPv4 network`, 'write it like 192.168.90.0/24'],
    }),
  outageFirst: () =>
    say({
      ko: ['fence-outage 장애는 첫째에 쓸 수 없습니다.', '펜싱을 일으키는 장애를 먼저 씁니다.'],
      en: ["fence-outage can't be the first fault", 'put the fault that calls for fencing first'],
    }),
  noPrompt: () =>
    say({
      ko: ['명령 앞에 프롬프트가 없습니다.', 'node1# 또는 node1-3#처럼 실행할 머신을 앞에 씁니다.'],
      en: ['the command has no prompt', 'begin it with the machine that runs it, such as node1# or node1-3#'],
    }),
  newerFormat: (format: number) =>
    say({
      ko: [`형식 ${format}의 실습에는 더 새로운 버전의 Quorate가 필요합니다.`, 'Quorate를 업데이트합니다.'],
      en: [`a lab of format ${format} needs a newer release of Quorate`, 'update Quorate'],
    }),
  noClaim: (fields: readonly string[]) =>
    say({
      ko: ['무엇이 유지되어야 하는지 빠져 있습니다.', `다음 중 하나 이상을 씁니다: ${fields.join(', ')}`],
      en: ["the promise doesn't say what must hold", `add at least one of ${fields.join(', ')}`],
    }),
  onlyWithOrders: (name: string) =>
    say({
      ko: [`${name} 항목은 고객에 대한 보장 조건에만 쓸 수 있습니다.`, '보장 조건에 keepsOrders: true를 씁니다.'],
      en: [`${name} is only for a promise about customers`, 'give the promise keepsOrders: true'],
    }),
  notWithOrders: (field: string) =>
    say({
      ko: [`${field} 필드는 keepsOrders와 함께 쓸 수 없습니다.`, '보장 조건을 따로 만들어 씁니다.'],
      en: [`${field} doesn't go with keepsOrders`, 'move it to a promise of its own'],
    }),
  claimNotTried: (field: string) =>
    say({
      ko: [`이 장애로는 ${field} 조건을 시험하지 않습니다.`, 'under에 power-off나 split 같은 장애를 추가합니다.'],
      en: [`these faults never test ${field}`, 'add a fault such as power-off or split to under'],
    }),
  nothingToTolerate: (reason: string) =>
    say({
      ko: [`${reason} 설정에서는 약점을 따로 검사하지 않으므로 tolerated는 효과가 없습니다.`, 'tolerated를 지웁니다.'],
      en: [`a lab with ${reason} has no trial for weaknesses, so tolerated has no effect`, 'remove tolerated'],
    }),
  latchedGuard: () =>
    say({
      ko: ['한 번 이루면 유지되는 목표는 guard가 될 수 없습니다.', 'guard를 지우거나 latched: false를 씁니다.'],
      en: ["a guard that stays met once it is met can't fail", 'take out guard, or write latched: false'],
    }),
  noExpectation: () =>
    say({
      ko: ['아무것도 확인하지 않는 시험입니다.', 'expect나 always를 씁니다.'],
      en: ["this trial expects nothing, so it can't fail", 'give it expect or always'],
    }),
  circle: (labs: readonly string[]) =>
    say({
      ko: [`after가 순환합니다: ${labs.join(', ')}`, '첫 실습에서 after를 지웁니다.'],
      en: [`after leads in a circle: ${labs.join(', ')}`, 'take after out of the first lab'],
    }),
};

export const EXPRESSIONS = {
  syntax: (source: string, why: string) => {
    const bare = source.replace(/'[^']*'|"[^"]*"/g, "''");
    const [ko, en] = /[‘’“”]/.test(bare)
      ? ["둥근 따옴표 대신 ' 를 씁니다.", "write straight quotes (') for the curly ones"]
      : /[^=!<>]=[^=]|===/.test(bare)
        ? ['두 값은 ==로 비교합니다.', 'two values are compared with ==']
        : /\b(and|or|not)\b/i.test(bare)
          ? ['and, or, not 대신 &&, ||, !를 씁니다.', 'write && for and, || for or, ! for not']
          : [
              '따옴표와 괄호의 짝, 연산자 양쪽의 값을 확인합니다.',
              'see that quotes and brackets are in pairs, and operators have both sides',
            ];
    return say({ ko: [`CEL 식이 아닙니다: ${source} (${why})`, ko], en: [`${source}: ${why}`, en] });
  },
  name: (name: string) =>
    say({
      ko: [`없는 이름입니다: ${name}`, `머신이라면 machines.${name}, 글이라면 '${name}' 형태로 씁니다.`],
      en: [`nothing is called ${name}`, `a machine of that name is machines.${name}; a text is '${name}'`],
    }),
  failed: (source: string, why: string) =>
    say({
      ko: [
        `계산할 수 없습니다 (${why}): ${source}`,
        "이름과 타입을 확인합니다. 없을 수도 있는 것은 먼저 '이름' in …으로 묻습니다.",
      ],
      en: [`${why}: ${source}`, "check names and types; ask 'name' in … first for what may not be there"],
    }),
  call: (signature: string) =>
    say({
      ko: ['인자의 개수가 맞지 않습니다.', `이렇게 씁니다: ${signature}`],
      en: ['the number of arguments is wrong', `write ${signature}`],
    }),
  notCondition: (source: string) =>
    say({
      ko: [`참이나 거짓이 아닙니다: ${source}`, '==, !=, in 등으로 비교합니다.'],
      en: [`${source} gives a value, not true or false`, 'compare it, with ==, != or in'],
    }),
  notAnswer: (source: string) =>
    say({
      ko: [`입력할 수 있는 답이 아닙니다: ${source}`, '글, 숫자, 참·거짓 또는 그 목록이 나오게 합니다.'],
      en: [`${source} gives nothing that can be typed`, 'make it a text, a number, true or false, or a list of those'],
    }),
  heavy: () =>
    say({
      ko: ['식의 계산량이 너무 많습니다.', '괄호와 all, exists, map의 중첩을 줄입니다.'],
      en: ['the expression is too much work', 'nest fewer brackets, and fewer of all, exists and map'],
    }),
};

export const STEPS = {
  misplaced: () =>
    say({
      ko: ['단계와 목표가 연결되지 않습니다.', '제목 바로 아래 줄에 <!-- goals: ID, ID --> 형식으로 씁니다.'],
      en: ['this links no step to a goal', 'write <!-- goals: ID, ID --> on the line under a heading'],
    }),
  twice: (goal: string) =>
    say({
      ko: [`이미 단계에 연결된 목표입니다: ${goal}`, '목표가 달성되는 단계에만 연결합니다.'],
      en: [`${goal} already belongs to a step`, 'link it only to the step that meets it'],
    }),
  guard: (goal: string) =>
    say({
      ko: [
        `${goal} 목표는 guard이므로 처음부터 달성되어 있습니다.`,
        '단계에서 뺍니다. guard는 목표 목록에 표시됩니다.',
      ],
      en: [`${goal} is a guard, which is met from the start`, 'take it out of the step; the list of goals shows it'],
    }),
  differ: (other: string) =>
    say({
      ko: [`단계에 연결된 목표가 ${other} 파일과 다릅니다.`, '두 언어에서 같은 목표를 같은 순서로 연결합니다.'],
      en: [`the steps have other goals than in ${other}`, 'link the same goals in the same order in both languages'],
    }),
  alternatives: (machines: number) =>
    say({
      ko: [`머신 ${machines}대에서 실행하는 명령입니다.`, `{{a|b}} 안에 값을 ${machines}개 씁니다.`],
      en: [`this command is for ${machines} machines`, `give {{a|b}} ${machines} values, one for each`],
    }),
};

export const TOPOLOGY = {
  base: () =>
    say({
      ko: [
        'topology는 bare 또는 ready 월드에서만 쓸 수 있습니다.',
        'world를 둘 중 하나로 하고, 나머지 준비는 before.sh에 씁니다.',
      ],
      en: [
        'a topology needs the world bare or ready, without after',
        'choose one of them, and set up the rest in before.sh',
      ],
    }),
  taken: (value: string) =>
    say({
      ko: [`이미 쓰이는 값입니다: ${value}`, '다른 값을 씁니다.'],
      en: [`${value} is already in use`, 'choose another'],
    }),
};
