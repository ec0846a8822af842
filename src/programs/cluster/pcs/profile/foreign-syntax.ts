import { hasUpdate } from '../../../../machine/packages/updates';
import type { Machine } from '../../../../world/machine';
import type { ToolSetName } from '../../../../world/tool-set';
import type { ForeignSyntax } from './rewrite';

/** The oldest syntax comes first, since what replaces it may have been removed in turn. */
export async function foreignSyntaxOf(
  tools: ToolSetName = 'course',
  machine?: Machine,
): Promise<readonly ForeignSyntax[]> {
  const { EARLIER_SYNTAX } = await import('./earlier');
  if (tools !== 'course') return [...EARLIER_SYNTAX, ...(await import('./current/removed-syntax')).REMOVED_SYNTAX];

  const { LATER_SYNTAX } = await import('./course/later-syntax');
  const isUpdated = hasUpdate(machine, 'pcs');
  return [...EARLIER_SYNTAX, ...LATER_SYNTAX.filter(({ isInUpdate }) => !(isUpdated && isInUpdate))];
}
