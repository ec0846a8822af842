import { versionsOf } from '../../kernel/tool-set';
import { foreignSyntaxOf } from '../../programs/cluster/pcs/profile/foreign-syntax';
import { type ForeignSyntax, matchesIn, rewriteCommand, rewriteLine } from '../../programs/cluster/pcs/profile/rewrite';
import type { Failure } from '../../shell/tty';
import type { Translated } from '../../text/translated';
import type { ToolSetName } from '../../world/tool-set';
import type { Note } from './erratum';

const PCS_ERROR = /Error: |Usage: pcs/;

/** The note for a line that failed because it has the syntax of another release of pcs. */
export async function findSyntaxNote(
  { line, machine, output }: Omit<Failure, 'why'>,
  tools: ToolSetName,
): Promise<Note | null> {
  if (!PCS_ERROR.test(output)) return null;
  const rules = await foreignSyntaxOf(tools);
  const matches = matchesIn(line, rules);
  const [first] = matches;
  if (!first) return null;
  const hasFix = matches.every(({ words }) => rewriteCommand(words, rules) !== null);
  const [when, [pcs, pacemaker]] = [history(first.rule), versionsOf(tools)];
  return {
    id: 'syntax',
    why: {
      ko: `${when.ko} 이 머신의 버전은 ${pcs}, ${pacemaker}입니다.`,
      en: `${when.en} This machine has ${pcs} and ${pacemaker}.`,
    },
    fix: hasFix ? [{ machine, command: rewriteLine(line, rules) }] : [],
  };
}

function history({ syntax, addedIn, removedIn }: ForeignSyntax): Translated {
  const code = `\`${syntax}\``;
  if (removedIn !== undefined)
    return {
      ko: `${code} 문법은 ${removedIn}에서 제거되었습니다.`,
      en: `The syntax ${code} was removed in ${removedIn}.`,
    };
  if (addedIn !== undefined)
    return { ko: `${code} 문법은 ${addedIn}부터 쓸 수 있습니다.`, en: `The syntax ${code} was added in ${addedIn}.` };
  return {
    ko: `${code} 문법은 pcs 0.12.0보다 나중 버전에 추가되었습니다.`,
    en: `The syntax ${code} was added after pcs 0.12.0.`,
  };
}
