import { versionsOf } from '../../kernel/tool-set';
import { installedPcs } from '../../machine/packages/updates';
import { foreignSyntaxOf } from '../../programs/cluster/pcs/profile/foreign-syntax';
import { respellTyped } from '../../programs/cluster/pcs/profile/respell';
import { matchesIn, rewriteLine } from '../../programs/cluster/pcs/profile/rewrite';
import { relatedCommand, syntaxHistory } from '../../programs/cluster/pcs/profile/syntax-history';
import type { Outcome } from '../../shell/tty';
import { joined } from '../../text/translated';
import type { Machine } from '../../world/machine';
import type { ToolSetName } from '../../world/tool-set';
import type { Note } from './erratum';

const PCS_ERROR = /Error: |Usage: pcs/;

/** The id of a note on syntax that neither tool set has any more. */
export const EARLIER_SYNTAX_NOTE = 'earlier-syntax';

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
  const when = syntaxHistory(first.rule);
  const [, pacemaker] = versionsOf(tools);
  const pcs = installedPcs(tools, [host]);
  const related = hasFix ? undefined : first.rule.related;
  return {
    id: first.rule.lastIn === undefined ? 'syntax' : EARLIER_SYNTAX_NOTE,
    why: joined(
      when,
      { ko: `이 머신의 버전은 ${pcs}, ${pacemaker}입니다.`, en: `This machine has ${pcs} and ${pacemaker}.` },
      ...matches.flatMap(({ rule }) => (hasFix && rule.caveat) || []),
      ...(related ? [relatedCommand(related)] : []),
    ),
    fix: hasFix ? [{ machine, command: await respellTyped(fixed, tools) }] : [],
  };
}
