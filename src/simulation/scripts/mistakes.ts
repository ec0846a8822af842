import { say } from '../../text/mistake';

/** The messages about a script that can't be read or run. */
export const SCRIPTS = {
  noMachineFor: (reference: string) =>
    say({
      ko: [`${reference}에 해당하는 노드가 없습니다.`, '그 시점에 리소스가 실행 중인지 확인합니다.'],
      en: [`no node fits ${reference}`, 'make sure that the resource is running by then'],
    }),
  prompt: (line: string) =>
    say({
      ko: [`프롬프트가 없는 줄입니다: ${line}`, '명령은 "node1# "처럼, 주석은 "# "로 시작합니다.'],
      en: [`expected "machine# command", not: ${line}`, 'begin a command like "node1# ", a comment with "# "'],
    }),
  space: () =>
    say({
      ko: ['워드 프로세서가 쓰는 줄 바꿈 없는 공백(U+00A0)이 있습니다.', '보통 공백으로 다시 입력합니다.'],
      en: ['a no-break space (U+00A0), as word processors write it', 'type an ordinary one'],
    }),
  heredoc: (end: string) =>
    say({
      ko: [`heredoc "${end}"의 끝이 없습니다.`, `${end}만 있는 줄로 끝냅니다.`],
      en: [`heredoc "${end}" has no end`, `end it with a line that says ${end}`],
    }),
  fault: (text: string) =>
    say({
      ko: [`장애로 읽을 수 없습니다: ${text}`, 'docs/reference/faults.md의 형식으로 씁니다. 예: {kind: heal}'],
      en: [`invalid fault: ${text}`, 'write one of docs/reference/faults.md, such as {kind: heal}'],
    }),
  wait: (text: string, most: number) =>
    say({
      ko: [`기다릴 시간으로 읽을 수 없습니다: ${text}`, `0보다 크고 ${most} 이하인 초를 씁니다. 예: wait# 30`],
      en: [`invalid number of seconds: ${text}`, `write seconds above 0 and up to ${most}, such as wait# 30`],
    }),
  failed: (command: string, status: number, said: string) =>
    say({
      ko: [`${command}: 종료 코드 ${status}: ${said}`, '터미널에서 입력해 보고 명령을 고칩니다.'],
      en: [`${command}: exit status ${status}: ${said}`, 'try the command in a terminal, and fix it'],
    }),
  endless: () =>
    say({
      ko: ['끝나지 않거나 작업량이 너무 많습니다.', '끝없는 반복, 입력 대기, 긴 대기를 없앱니다 (ping에는 -c).'],
      en: ["this doesn't end, or is too much work", 'take out endless loops, questions and long waits (ping takes -c)'],
    }),
  bulky: (most: number) =>
    say({
      ko: [`파일에 ${most / 2 ** 20} MB보다 많이 씁니다.`, '큰 파일은 truncate나 fallocate로 만듭니다.'],
      en: [`this writes more than ${most / 2 ** 20} MB into files`, 'make large files with truncate or fallocate'],
    }),
  replacedProgram: (machine: string, path: string) =>
    say({
      ko: [`${machine}의 ${path} 파일이 검사에 필요한 프로그램을 대신하고 있습니다.`, '원래 프로그램으로 되돌립니다.'],
      en: [`${path} on ${machine} replaces a program that the check needs`, 'restore the original program'],
    }),
  impossible: (why: string) =>
    say({
      ko: [`실행할 수 없습니다: ${why}`, '그 시점에 있는 머신, 인터페이스, 경로를 씁니다.'],
      en: [`this can't be done: ${why}`, 'name a machine, interface or path that is there at that moment'],
    }),
};
