import type { Mistake } from '../../text/mistake';

const mistake = (en: [message: string, cure: string], ko: [message: string, cure: string]): Mistake => ({
  message: { en: en[0], ko: ko[0] },
  cure: { en: en[1], ko: ko[1] },
});

/** What can be wrong in a file of errata. */
export const ERRATA = {
  unknownField: (name: string) =>
    mistake(
      [`there is no field "${name}"`, 'check its spelling; docs/instructors/errata.md lists the fields'],
      [`알 수 없는 필드입니다: ${name}`, '철자를 확인합니다. 필드 목록은 docs/instructors/errata.md에 있습니다'],
    ),
  missing: () => mistake(['this field is missing', 'add it'], ['필드가 없습니다', '필드를 추가합니다']),
  wrongType: (expected: string) =>
    mistake(
      ['this value has the wrong form', `expected: ${expected}`],
      ['값의 형식이 맞지 않습니다', `필요한 형식: ${expected}`],
    ),
  control: () =>
    mistake(
      ['the text contains a control character', 'delete it; it could run a command without Enter'],
      ['제어 문자가 들어 있습니다', 'Enter 없이 명령을 실행할 수 있으므로 지웁니다'],
    ),
  duplicate: (id: string) =>
    mistake([`the id "${id}" is already in use`, 'choose another'], [`이미 쓰인 id입니다: ${id}`, '다른 id를 씁니다']),
  pattern: (reason: string) =>
    mistake(
      [`this is not a regular expression (${reason})`, 'put \\ before brackets and other special characters'],
      [`정규식이 아닙니다(${reason})`, '괄호 같은 특수 문자 앞에 \\를 붙입니다'],
    ),
  anyFailure: () =>
    mistake(
      ['this would explain any failure of the command', 'set "output" to a part of the error message'],
      ['이대로는 이 명령의 모든 실패에 표시됩니다', 'output에 오류 메시지의 일부를 적습니다'],
    ),
  oneLine: () =>
    mistake(
      ['exactly one command is needed', 'write it with its prompt, as in "node1# pcs status"'],
      ['명령이 정확히 하나여야 합니다', '"node1# pcs status"처럼 프롬프트와 함께 적습니다'],
    ),
  notPrinted: () =>
    mistake(
      [
        'this does not match the printed command',
        'correct it, or set "late: true" if another command shows the mistake',
      ],
      [
        'printed의 명령과 일치하지 않습니다',
        '정규식을 고치거나, 다른 명령에서 드러나는 오류라면 late: true를 적습니다',
      ],
    ),
  placeholder: (name: string) =>
    mistake(
      [`{{${name}}} has no value`, `capture it from the printed command with (?<${name}>…) in "command"`],
      [`값이 없는 자리 표시자입니다: {{${name}}}`, `command에 (?<${name}>…) 그룹을 넣어 printed의 명령에서 가져옵니다`],
    ),
};
