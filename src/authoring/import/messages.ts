import { say } from '../../text/mistake';
import type { Catalog } from '../../text/translated';

/** What keeps an exercise, or one of its lines, from being imported. */
export const IMPORT = {
  noCommands: () =>
    say({
      ko: ['명령을 찾지 못했습니다.', '명령을 sh 코드 블록에 넣거나 "node1# " 같은 프롬프트 뒤에 씁니다.'],
      en: ['no commands were found', 'put them into a code block marked sh, or behind a prompt such as "node1# "'],
    }),
  tooLong: (most: number) =>
    say({
      ko: [`본문이 ${most}자를 넘습니다.`, '여러 실습으로 나눕니다.'],
      en: [`the text has more than ${most} characters`, 'divide it into several labs'],
    }),
  tooManyCommands: (most: number) =>
    say({
      ko: [`명령이 ${most}개를 넘습니다.`, '여러 실습으로 나눕니다.'],
      en: [`there are more than ${most} commands`, 'divide the exercise into several labs'],
    }),
  failed: (machines: string, command: string, said: string) =>
    say({
      ko: [`${machines}# ${command}: ${said}`, '명령을 고치거나 그 명령에 필요한 단계를 추가한 뒤 다시 가져옵니다.'],
      en: [`${machines}# ${command}: ${said}`, 'correct the command or add the step that it needs, and import again'],
    }),
  editor: (path: string) =>
    say({
      ko: [`편집기에서 ${path} 파일에 무엇을 쓰는지 알 수 없습니다.`, '명령 바로 뒤의 코드 블록에 파일 내용을 씁니다.'],
      en: [
        `it isn't shown what the editor writes into ${path}`,
        'give the lines in a code block right after the command',
      ],
    }),
  stopped: (id: string) =>
    say({
      ko: [`실습이 끝났는데도 ${id} 리소스가 실행되지 않습니다.`, '풀이를 실행하고 pcs status에서 원인을 확인합니다.'],
      en: [`${id} isn't running at the end of the exercise`, 'play the solution, and read the reason in pcs status'],
    }),
  ungraded: (command: string) =>
    say({
      ko: [`이 명령이 없어도 모든 목표를 이룹니다: ${command}`, '채점하려면 solution.sh에 되살리고 목표를 추가합니다.'],
      en: [`no goal needs this command: ${command}`, 'to grade it, restore it in solution.sh and add a goal'],
    }),
  noGoals: () =>
    say({
      ko: ['명령에서 확인할 수 있는 결과를 찾지 못했습니다.', 'lab.yaml에 succeeds로 목표를 씁니다.'],
      en: ['the commands have no effect that could be checked', 'write a goal with succeeds in lab.yaml'],
    }),
};

const en = {
  failed: 'This failed:',
  ungraded: 'No goal needs this:',
};

const ko: typeof en = {
  failed: '실패한 명령입니다:',
  ungraded: '어떤 목표에도 필요하지 않은 명령입니다:',
};

/** The comments in an imported solution. */
export const remarks: Catalog<typeof en> = { en, ko };
