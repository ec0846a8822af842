import { quoteIfNeeded } from '../../../../shell/bash/quote';
import { joined, type Translated } from '../../../../text/translated';
import type { Machine } from '../../../../world/machine';
import type { ToolSetName } from '../../../../world/tool-set';
import { foreignSyntaxOf } from './foreign-syntax';
import { respellTyped } from './respell';
import { isRemoved, matchesIn, rewriteCommand } from './rewrite';
import { relatedCommand, syntaxHistory } from './syntax-history';

/** The note on a failed call in an earlier release's syntax, for a caller without a page. */
export async function removedSyntaxNote(
  args: readonly string[],
  tools: ToolSetName = 'course',
  machine?: Machine,
): Promise<Translated | undefined> {
  // pcs's own error explains the rules that only an error identifies.
  const rules = (await foreignSyntaxOf(tools, machine)).filter((rule) => isRemoved(rule) && !rule.error);
  const [match] = matchesIn(['pcs', ...args.map(quoteIfNeeded)].join(' '), rules);
  if (!match) return undefined;

  const { rule, words } = match;
  const equivalent = rewriteCommand(words, rules);
  if (equivalent === null) return joined(syntaxHistory(rule), ...(rule.related ? [relatedCommand(rule.related)] : []));

  const command = await respellTyped(equivalent, tools);
  const caveats = rule.caveat ? [rule.caveat] : [];
  return joined(syntaxHistory(rule), ...caveats, { ko: `대신 실행할 명령: ${command}`, en: `Use instead: ${command}` });
}
