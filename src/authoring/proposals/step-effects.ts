/** The last resort for a step that no other effect shows: one of its own words appears where an administrator would look. */
import { readCommandLine } from '../../shell/bash/command-line';
import { quoteIfNeeded } from '../../shell/bash/quote';
import type { Step } from '../script-text';
import { type Effects, shownBy } from './effect';

const LOOKS = new Map([
  ['pcs', 'pcs config'],
  ['targetcli', 'targetcli ls'],
  ['exportfs', 'exportfs'],
  ['nmcli', 'nmcli connection show'],
  ['virsh', '(virsh list --all; virsh net-list --all; virsh pool-list --all)'],
  ['semanage', 'semanage export'],
  ['groupadd', 'getent group'],
  ['usermod', 'getent group'],
]);

export function* stepEffects({ machine, command }: Step): Effects {
  for (const [program, ...operands] of readCommandLine(command).commands) {
    const look = LOOKS.get(program?.text ?? '');
    const words = operands
      .map(({ text }) => text.replace(/^.*=|['"]/g, ''))
      .filter((word) => /^[\w/][\w/.:@-]+$/.test(word));
    for (const word of words.reverse()) {
      if (look)
        yield shownBy('setting', `shows ${word}`, machine, `${look} | grep -Fw ${quoteIfNeeded(word)}`, () => ({
          ko: `${machine}의 ${program?.text} 구성에 ${word} 항목이 있습니다.`,
          en: `The ${program?.text} configuration of ${machine} has ${word}.`,
        }));
      else if (word.startsWith('/'))
        yield shownBy('setting', `path ${word}`, machine, `test -e ${word}`, () => ({
          ko: `${machine}에 ${word} 경로가 있습니다.`,
          en: `${word} exists on ${machine}.`,
        }));
    }
  }
}
