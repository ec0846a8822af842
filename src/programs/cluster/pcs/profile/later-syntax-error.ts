import { notSimulated } from '../../../../kernel/support';
import { quoteIfNeeded } from '../../../../shell/bash/quote';
import type { Machine } from '../../../../world/machine';
import type { ToolSetName } from '../../../../world/tool-set';
import { foreignSyntaxOf } from './foreign-syntax';
import { isRemoved, matchesIn, rewriteCommand } from './rewrite';

/**
 * The error for a call in a later release's syntax, where no page can put a note beside the real error. That error would
 * read like a typing mistake's. Removed syntax keeps its real error, and gets a note.
 */
export async function laterSyntaxError(
  args: readonly string[],
  tools?: ToolSetName,
  machine?: Machine,
): Promise<string | undefined> {
  const rules = (await foreignSyntaxOf(tools, machine)).filter((rule) => !isRemoved(rule));
  const [match] = matchesIn(['pcs', ...args.map(quoteIfNeeded)].join(' '), rules);
  if (!match) return undefined;
  const { syntax, addedIn, related } = match.rule;
  const release = addedIn === undefined ? 'a later pcs than 0.12.0' : `${addedIn} or later`;
  const equivalent = rewriteCommand(match.words, rules) ?? undefined;
  const message = notSimulated(`${syntax}, which needs ${release},`, equivalent);
  return equivalent === undefined && related !== undefined
    ? `${message} (related, but not the same: ${related})`
    : message;
}
