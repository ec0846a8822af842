import type { CommandResult } from '../../shell/command';
import { firstOutputLine } from '../../simulation/scripts/sandbox';
import type { Translated } from '../../text/translated';

const QUOTE_MAX = 80;

export const shortened = (text: string) => (text.length > QUOTE_MAX ? `${text.slice(0, QUOTE_MAX)}…` : text);

/** How a command of `succeeds` failed. It has no result if its machine isn't running. */
export function seenByCommand(machine: string, command: string, result: CommandResult | null): Translated {
  if (!result) return { ko: `${machine} 머신이 실행되고 있지 않습니다.`, en: `${machine} is not running.` };
  const output = shortened(firstOutputLine(result));
  const ending = output === '' ? '.' : `: “${output}”.`;
  return {
    ko: `${machine}에서 “${shortened(command)}” 명령이 실패합니다(종료 상태 ${result.status})${ending}`,
    en: `On ${machine}, “${shortened(command)}” fails (exit status ${result.status})${ending}`,
  };
}
