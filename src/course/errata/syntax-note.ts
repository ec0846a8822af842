import { versionsOf } from '../../kernel/tool-set';
import { installedPcs } from '../../machine/packages/updates';
import { foreignSyntaxOf } from '../../programs/cluster/pcs/profile/foreign-syntax';
import { respellTyped } from '../../programs/cluster/pcs/profile/respell';
import { type ForeignSyntax, matchesIn, rewriteLine } from '../../programs/cluster/pcs/profile/rewrite';
import type { Outcome } from '../../shell/tty';
import type { Translated } from '../../text/translated';
import type { Machine } from '../../world/machine';
import type { ToolSetName } from '../../world/tool-set';
import type { Note } from './erratum';

const PCS_ERROR = /Error: |Usage: pcs/;

/** The note for a line that failed because it has the syntax of another release of pcs. */
export async function findSyntaxNote(
  { line, machine, output }: Outcome,
  tools: ToolSetName,
  host?: Machine,
): Promise<Note | null> {
  if (!PCS_ERROR.test(output)) return null;
  const rules = (await foreignSyntaxOf(tools, host)).filter(({ error }) => error?.test(output) ?? true);
  const matches = matchesIn(line, rules);
  const [first] = matches;
  if (!first) return null;
  const fixed = rewriteLine(line, rules);
  // An error doesn't say which of several commands printed it.
  const isAmbiguous = matches.filter(({ rule }) => rule.error).length > 1;
  const hasFix = !isAmbiguous && matchesIn(fixed, rules).length === 0;
  const when = history(first.rule);
  const [, pacemaker] = versionsOf(tools);
  const pcs = installedPcs(tools, [host]);
  const related = hasFix ? undefined : first.rule.related;
  return {
    id: 'syntax',
    why: {
      ko: `${when.ko} 이 머신의 버전은 ${pcs}, ${pacemaker}입니다.${related ? ` 비슷한 명령은 \`${related}\`이지만 동작이 같지는 않습니다.` : ''}`,
      en: `${when.en} This machine has ${pcs} and ${pacemaker}.${related ? ` A related command is \`${related}\`, but it doesn’t do the same.` : ''}`,
    },
    fix: hasFix ? [{ machine, command: await respellTyped(fixed, tools) }] : [],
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
